package grapevine.ordering.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/** A member of a restaurant's staff. */
public record Employee(
    String id,
    String name,
    StaffRole job,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean secondFactor) {
  public Employee(String id, String name, StaffRole job) {
    this(id, name, job, false);
  }
}
