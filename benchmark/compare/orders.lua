-- The load, as a script for wrk: wrk ... -s orders.lua URL -- place|read CUSTOMERS ORDER DURABILITY PLACED RUN
-- No cache helps a system: baskets differ, and reads are spread over all orders in CUSTOMERS.
-- A placed order counts only if its answer has at least this DURABILITY. Each thread lists those orders in the file PLACED-RUN-THREAD.
-- The answers to reads are left alone, because wrk counts refusals by itself.

-- Each of the order's three dishes is ordered 1 to 32 times. That makes 32 times as many baskets as a front end remembers.
local quantities = 32
local threads_most = 2
local threads = {}

function setup(thread)
  thread:set("number", #threads)
  threads[#threads + 1] = thread
end

-- Each line of CUSTOMERS has a guest, a token and order ids. The ids stay one text: wrk's first thread already sends requests while
-- the second one prepares, so preparing must be quick.
local function customers(file)
  local all = {}
  for line in io.lines(file) do
    local guest, token, orders = line:match("^(%S+) (%S+)(.*)")
    all[#all + 1] = { headers = { ["Grapevine-Guest"] = guest, ["Causal-Token"] = token }, orders = orders }
  end
  return all
end

-- The text of a request before and after "{n}". No token has braces. Letters could occur in one by chance.
local function halves(text)
  local from, to = text:find("{n}", 1, true)
  return text:sub(1, from - 1), text:sub(to + 1)
end

local function quantity(basket, dish)
  return math.floor(basket / quantities ^ dish) % quantities + 1
end

-- The numbers of the thread and of the run make every key unique.
local function prepare_place(all, order, run)
  local heads, tails, count = {}, {}, #all
  for i, customer in ipairs(all) do
    customer.headers["Content-Type"] = "application/json"
    customer.headers["Idempotency-Key"] = run .. "-" .. number .. "-{n}"
    -- Without the empty line at the end, because the body's length follows.
    heads[i], tails[i] = halves(wrk.format("POST", "/v1/orders", customer.headers):sub(1, -3))
  end
  -- wrk does not say which request an answer belongs to, so the order's note begins with the number of its customer.
  local pattern = order:gsub("%%", "%%%%"):gsub('"quantity":%d+', '"quantity":%%d'):gsub('"note":"', '"note":"No. %%d: ')
  local n = 0
  function request()
    n = n + 1
    local i = n % count + 1
    -- Threads have no basket in common, and each run begins with other baskets.
    local basket = (run * 4999 + n) * threads_most + number
    local body = pattern:format(quantity(basket, 0), quantity(basket, 1), quantity(basket, 2), i)
    return heads[i] .. n .. tails[i] .. "Content-Length: " .. #body .. "\r\n\r\n" .. body
  end
end

-- A search for plain text is much faster than parsing the JSON, or than trying a pattern at every position.
local function after(text, prefix, pattern)
  local _, last = text:find(prefix, 1, true)
  return last and text:match(pattern, last + 1)
end

-- Each line of the file has a guest, a token and an order id. With the answer's token, a later read cannot come too early.
local function prepare_answers(all, durability, file)
  local placed = assert(io.open(file, "w"))
  function response(status, headers, body)
    if status >= 400 then return end
    local id, customer = after(body, '"id":"', '^[^"]+'), all[tonumber(after(body, '"note":"No. ', "^%d+") or 0)]
    local disks = tonumber(after(body, '"durability":', "^%d+") or 0)
    if not id or not customer then
      unreadable = unreadable + 1
    elseif disks < durability then
      on_one_disk = on_one_disk + 1
    else
      local sent = customer.headers
      assert(placed:write(sent["Grapevine-Guest"], " ", headers["Causal-Token"] or sent["Causal-Token"], " ", id, "\n"))
    end
  end
end

local function prepare_read(all, run)
  local heads, tails, count = {}, {}, #all
  for i, customer in ipairs(all) do
    heads[i], tails[i] = halves(wrk.format("GET", "/v1/orders/{n}", customer.headers))
  end
  math.randomseed(run * threads_most + number)
  function request()
    local i = math.random(count)
    local orders = all[i].orders
    -- The first id after a random place; after the last id comes the first.
    return heads[i] .. (orders:match(" (%S+)", math.random(#orders)) or orders:match("%S+")) .. tails[i]
  end
end

function init(arguments)
  local operation, all, run = arguments[1], customers(arguments[2]), arguments[6]
  -- Global, so that done can read them.
  on_one_disk, unreadable = 0, 0
  if operation == "place" then
    prepare_place(all, io.open(arguments[3]):read("*l"), run)
    prepare_answers(all, tonumber(arguments[4]), arguments[5] .. "-" .. run .. "-" .. number)
  else
    prepare_read(all, run)
  end
end

local function total(name)
  local sum = 0
  for _, thread in ipairs(threads) do sum = sum + thread:get(name) end
  return sum
end

-- requests that count, seconds, p50 and p99 in milliseconds, errors, orders on one disk only
function done(summary, latency)
  local errors = summary.errors
  local failed = errors.status + total("unreadable")
  io.write(string.format("measured %d %.6f %.3f %.3f %d %d\n", summary.requests - failed - total("on_one_disk"), summary.duration / 1e6,
    latency:percentile(50) / 1e3, latency:percentile(99) / 1e3,
    errors.connect + errors.read + errors.write + errors.timeout + failed, total("on_one_disk")))
end
