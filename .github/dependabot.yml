# Minor updates and patches come together, in one pull request for each ecosystem. Each major update has its own.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    ignore:
      # From 2.43 on, Error Prone needs Java 21. The workflow does not run -Plint, so it would not notice.
      - dependency-name: com.google.errorprone:error_prone_core
        versions: [">= 2.43"]
    groups:
      maven:
        update-types: [minor, patch]
        # Ratis gets a pull request of its own. We call its private methods, so each version needs a review (docs/decisions.md, 11).
        exclude-patterns: ["org.apache.ratis:*"]
  - package-ecosystem: npm
    directories:
      - /browser
      - /browser/src/test/resources/emulate
      - /browser/src/test/resources/http_ece
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        update-types: [minor, patch]
