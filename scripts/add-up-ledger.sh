#!/bin/sh
# Adds up exported ledger entries. It shares no code with Grapevine, so it is a second opinion on the takings.
set -eu

usage() {
  cat <<'END'
Usage: add-up-ledger.sh FILE...

Reads files that "grapevine takings --ledger FILE" has written for consecutive
periods. Prints gross, net and VAT for each rate, the payments by method, and
who holds the cash. "Paid ONLINE" is the change of the balance at Stripe, before
Stripe's fees and payouts.

For each order that was sold in these periods, it also computes the VAT again
from the gross amounts. The exit code is 1 if it finds a mistake.
END
}

case ${1:-} in
  -h | --help) usage && exit 0 ;;
  '') usage >&2 && exit 2 ;;
esac

# Amounts are whole minor units, and rates are thousandths of a percent, so all sums are exact.
LC_ALL=C exec awk '
function complain(text) {
  print "add-up-ledger.sh: " text | "cat >&2"
  mistakes++
}

# A comma separates cells unless it is within quotes.
function splitCells(line,    pieces, count, i, n, open) {
  split("", cells)
  count = split(line, pieces, ",")
  for (i = 1; i <= count; i++) {
    if (open) cells[n] = cells[n] "," pieces[i]; else cells[++n] = pieces[i]
    open = (open + gsub(/"/, "", pieces[i])) % 2
  }
  for (i = 1; i <= n; i++) {
    if (sub(/^"/, "", cells[i])) {
      sub(/"$/, "", cells[i])
      gsub(/""/, "\"", cells[i])
    }
  }
  return n
}

function cell(heading) {
  if (!(heading in columns)) {
    complain(FILENAME " has no column \"" heading "\", so it is not an export of ledger entries")
    isUnreadable = 1
    exit
  }
  return cells[columns[heading]]
}

function thousandths(heading,    text) {
  text = cell(heading)
  if (text !~ /^(-?[0-9]+(\.[0-9][0-9]?[0-9]?)?)?$/) complain(FILENAME ", row " FNR ": " heading " is not a number: " text)
  return int(text * 1000 + (text ~ /^-/ ? -0.5 : 0.5))
}

# The decimals come from the currency, because a spreadsheet may drop zeros at the end.
function units(heading,    text) {
  text = cell(heading)
  if (text !~ /^(-?[0-9]+(\.[0-9]+)?)?$/ || (index(text, ".") && length(text) - index(text, ".") > digits))
    complain(FILENAME ", row " FNR ": " heading " is not a number: " text)
  return int(text * 10 ^ digits + (text ~ /^-/ ? -0.5 : 0.5))
}

function amount(pence) {
  return sprintf("%." digits "f", pence == 0 ? 0 : pence / 10 ^ digits)
}

function show(label, first, second, third,    line) {
  line = sprintf("%-28s %12s %12s %12s", label, first, second, third)
  sub(/ +$/, "", line)
  print line
}

# Puts the keys of a table into "keys", from 1 on, and returns their number.
function sortKeys(table, areRates,    key, n, i) {
  for (key in table) {
    for (i = n++; i > 0 && (areRates ? keys[i] + 0 < key + 0 : keys[i] > key); i--) keys[i + 1] = keys[i]
    keys[i + 1] = key
  }
  return n
}

function addSale(part,    rate, gross, net, vat) {
  gross = units("Gross")
  total += gross
  if (part == "UNRATED") unrated += gross
  else if (part == "TIP") tips += gross
  else if (part == "ROUNDING") rounding += gross
  else if (part == "ADDED_TAX") addTax()
  else if (part == "RATED") {
    rate = thousandths("VAT rate")
    net = units("Net")
    vat = units("VAT")
    if (gross != net + vat) complain(FILENAME ", row " FNR ": net and VAT do not add up to gross")
    grossAt[rate] += gross
    vatAt[rate] += vat
    totalVat += vat
    orderGross[cell("Order id"), rate] += gross
    orderVat[cell("Order id"), rate] += vat
  } else if (part != "NOTHING") complain(FILENAME ", row " FNR ": unknown part " part)
}

function addTax(    tax) {
  tax = cell("Added tax name") " at " cell("Added tax rate") "%"
  rateOf[tax] = thousandths("Added tax rate")
  taxable[tax] += units("Taxable")
  added[tax] += units("Added tax")
  orderTaxable[cell("Order id"), tax] += units("Taxable")
  orderAdded[cell("Order id"), tax] += units("Added tax")
  addsTax[cell("Order id")] = 1
}

function addPayment(    method, pence, driver) {
  method = cell("Payment method")
  pence = units("Paid")
  driver = cell("Driver") == "" ? cell("Driver id") : cell("Driver")
  paidBy[method] += pence
  paid += pence
  if (method == "CASH" && driver == "") till += pence
  else if (method == "CASH") cashWith[driver] += pence
}

# After any refunds, the VAT left of an order is the VAT in what is left of it, to the nearest minor unit.
function checkOrders(    key, parts, due) {
  for (key in orderGross) {
    split(key, parts, SUBSEP)
    due = int((2 * orderGross[key] * parts[2] + 100000 + parts[2]) / (2 * (100000 + parts[2])))
    if (parts[1] in sold && !(parts[1] in addsTax) && due != orderVat[key])
      complain("order " parts[1] " has " amount(orderVat[key]) " of VAT at " parts[2] / 1000 "%, but " amount(due) " is due")
  }
  # A refund returns its share of an added tax, so each can leave a minor unit more or less.
  for (key in orderAdded) {
    split(key, parts, SUBSEP)
    due = int((orderTaxable[key] * rateOf[parts[2]] + 50000) / 100000)
    if (parts[1] in sold && (due - orderAdded[key]) ^ 2 > refunds[parts[1]] ^ 2)
      complain("order " parts[1] " has " amount(orderAdded[key]) " of " parts[2] ", but " amount(due) " is due")
  }
}

BEGIN { digits = 2 }
{ sub(/\r$/, "") }
$0 == "" { next }

FNR == 1 {
  files++
  if (substr($0, 1, 3) == "\357\273\277") $0 = substr($0, 4)
  split("", columns)
  for (i = splitCells($0); i > 0; i--) columns[cells[i]] = i
  cell("Entry id")
  next
}

{
  splitCells($0)
  entry = cell("Entry id")
  if (entry in fileOf && fileOf[entry] != files) {
    complain("entry " entry " is in two files")
    isUnreadable = 1
    exit
  }
  if (!(entry in fileOf) && cell("Kind") == "SALE") {
    sold[cell("Order id")] = 1
    sales++
  }
  if (!(entry in fileOf) && cell("Kind") ~ /^REFUND(_CANCELLED)?$/) refunds[cell("Order id")]++
  fileOf[entry] = files
  if (currency != "" && currency != cell("Currency")) complain(FILENAME ", row " FNR ": a second currency")
  currency = cell("Currency")
  if (currency ~ /^(BIF|CLP|DJF|GNF|ISK|JPY|KMF|KRW|PYG|RWF|UGX|VND|VUV|XAF|XOF|XPF)$/) digits = 0
  else digits = currency ~ /^(BHD|IQD|JOD|KWD|LYD|OMR|TND)$/ ? 3 : 2
  if (cell("Part") == "PAYMENT") addPayment(); else addSale(cell("Part"))
}

END {
  if (files == 0) complain("the file is empty")
  if (files == 0 || isUnreadable) exit 1
  checkOrders()
  show("Sales", sales + 0)
  show(currency, "Gross", "Net", "VAT")
  n = sortKeys(grossAt, 1)
  for (i = 1; i <= n; i++)
    show("At " keys[i] / 1000 "%", amount(grossAt[keys[i]]), amount(grossAt[keys[i]] - vatAt[keys[i]]), amount(vatAt[keys[i]]))
  show("No stated rate", amount(unrated))
  show("Tips", amount(tips))
  if (rounding != 0) show("Cash rounding", amount(rounding))
  show("Total", amount(total), "", amount(totalVat))
  n = sortKeys(added, 0)
  for (i = 1; i <= n; i++) show("Added " keys[i], "", amount(taxable[keys[i]]), amount(added[keys[i]]))
  n = sortKeys(paidBy, 0)
  for (i = 1; i <= n; i++) show("Paid " keys[i], amount(paidBy[keys[i]]))
  show("Outstanding", amount(total - paid))
  show("Cash in the till", amount(till))
  n = sortKeys(cashWith, 0)
  for (i = 1; i <= n; i++) if (cashWith[keys[i]] != 0) show("Cash with " keys[i], amount(cashWith[keys[i]]))
  exit (mistakes > 0)
}
' "$@"
