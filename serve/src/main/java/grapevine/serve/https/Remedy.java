package grapevine.serve.https;

/** What the operator can do about a certificate that is not issued. */
public enum Remedy {
  NAME("Make sure that this name points to the shop, and that port 80 is open."),
  CONNECTION(
      "Check the internet connection, firewall and clock of the machine that orders the certificate."),
  FIREWALL(
      "The authority must reach port 80 at every A and AAAA record of the name, from any country, so check firewalls and country filters."),
  RECORDS("Delete every A and AAAA record of this name that does not point to the shop."),
  DNS("Ask your DNS provider to check this name's records and DNSSEC."),
  CAA("Allow the certificate authority in the domain's CAA records, or delete them."),
  LIMIT("Wait for the next attempt, or follow the authority's link if it has paused the name."),
  CLOCK("Check the clock of the machine that orders the certificate."),
  OTHER(
      "If this lasts, mend what the authority names, and run 'grapevine serve' to try again at once.");

  private final String text;

  Remedy(String text) {
    this.text = text;
  }

  /** One sentence, which is a key of the catalogues. */
  public String text() {
    return text;
  }
}
