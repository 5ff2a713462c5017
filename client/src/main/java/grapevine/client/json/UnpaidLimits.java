package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A restaurant's limits on unpaid orders. Null means no limit, and is written. */
@NullMarked
@JsonInclude(JsonInclude.Include.ALWAYS)
public record UnpaidLimits(
    @Nullable Long perCustomer,
    @Nullable Long perNumber,
    @Nullable Long perAddress,
    @Nullable Long doorTotalPence) {}
