package grapevine.ordering.grants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.ImmutableFact;
import org.jspecify.annotations.Nullable;

/**
 * A stored fact: who granted an {@link AccessEntry}, and when. Entries in old data have none until
 * somebody keeps them.
 *
 * @param by the account; null for the cluster's credential, and if it is not known
 * @param atMillis null if it is not known
 * @param keptBy the account that last chose to keep the entry. From then on, that account's endings
 *     count in place of those of {@code by}
 * @param turn the newest turn of the {@link AccessHistory} when the entry was granted or kept
 * @param ended true if a restore has found that the entry was replaced after the backup
 * @param audience lets the index list the grants of operators and owners; else null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Grant(
    @Nullable String by,
    @Nullable Long atMillis,
    @Nullable String keptBy,
    long turn,
    boolean ended,
    @Nullable String audience)
    implements ImmutableFact {
  public static final String OPERATORS = "operator-grants";
  public static final String OWNERS = "owner-grants";

  static final Grant UNKNOWN = new Grant(null, null, null, 0, false, null);

  /**
   * The account whose endings affect the entry; null if none is known.
   *
   * @param maker the account that the entry itself names, if it does
   */
  public @Nullable String responsibleAccount(@Nullable String maker) {
    if (keptBy != null) {
      return keptBy;
    }
    return by != null ? by : maker;
  }
}
