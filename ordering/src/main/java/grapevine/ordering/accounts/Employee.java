package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;

/** A member of a restaurant's staff. */
public record Employee(String id, String name, StaffRole job, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean secondFactor) {
  public Employee(String id, String name, StaffRole job) {
    this(id, name, job, false);
  }
}
