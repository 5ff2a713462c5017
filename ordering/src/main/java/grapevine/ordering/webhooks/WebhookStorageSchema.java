package grapevine.ordering.webhooks;

import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ImmutableFact;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.grants.AccessHistory;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The stored facts about webhooks, and their keys. These facts and keys are stored on disk, so they
 * must never change.
 *
 * @param facts those of a decision, or of a committed state
 */
public record WebhookStorageSchema<E extends Exception>(FactSource<E> facts) {
  static final String EXCEPTIONS_KEY = "address-exceptions";

  /** The webhooks of one restaurant, or those for all, oldest first. */
  record Registered(List<String> ids) implements ImmutableFact {
    static final Registered NONE = new Registered(List.of());

    Registered {
      ids = List.copyOf(ids);
    }
  }

  /** Identifies the events of one order whose webhook deliveries have been made or queued. */
  public record Announced(List<Long> marks) implements ImmutableFact {
    public static final Announced NONE = new Announced(List.of());

    public Announced {
      marks = List.copyOf(marks);
    }
  }

  public static WebhookStorageSchema<RuntimeException> in(ForcedState state) {
    return new WebhookStorageSchema<RuntimeException>(state::find);
  }

  public static WebhookStorageSchema<CommittedState.Outdated> in(CommittedState state) {
    return new WebhookStorageSchema<CommittedState.Outdated>(state::fact);
  }

  /** For jobs that read the same webhooks at each step of each order. */
  public static WebhookStorageSchema<CommittedState.Outdated> rememberedIn(CommittedState state) {
    return new WebhookStorageSchema<CommittedState.Outdated>(
        new FactReader(state, false)::remembered);
  }

  /** Whether an order that is placed now has to be announced. Every order asks this. */
  public static boolean isAnyFor(String restaurantId, FactReader facts)
      throws CommittedState.Outdated {
    WebhookStorageSchema<CommittedState.Outdated> remembered =
        new WebhookStorageSchema<CommittedState.Outdated>(facts::remembered);
    return !remembered.ids(restaurantId).isEmpty() || !remembered.ids(null).isEmpty();
  }

  /** Whether one of the restaurant's own webhooks is on, and is told of each new order. */
  public static boolean sendsNewOrdersOf(String restaurantId, FactReader facts)
      throws CommittedState.Outdated {
    return new WebhookStorageSchema<CommittedState.Outdated>(facts::remembered)
        .of(restaurantId).stream()
            .filter(webhook -> webhook.state() == Webhook.State.ON)
            .anyMatch(
                webhook -> webhook.types().isEmpty() || webhook.types().contains(EventType.PLACED));
  }

  /** Whether any restaurant or operator has switched a webhook on. */
  public static boolean isAnyOn(CommittedState state) throws CommittedState.Outdated {
    return !state.listed(WorkListRange.all(Webhook.SWITCHED_ON), 1).isEmpty();
  }

  static String key(String webhookId) {
    return ForcedStorageSchema.key("webhook", webhookId);
  }

  /**
   * @param restaurantId null for the webhooks of all restaurants
   */
  static String registeredKey(String restaurantId) {
    return restaurantId == null ? "webhooks" : ForcedStorageSchema.key("webhooks", restaurantId);
  }

  public static String announcedKey(String orderId) {
    return ForcedStorageSchema.key("announced", orderId);
  }

  /** The order id in the key of an {@link Announced}. Empty for any other key. */
  public static Optional<String> orderOfAnnounced(String key) {
    return ForcedStorageSchema.orderOf("announced", key);
  }

  /** The marks of the order's events that are announced. */
  public List<Long> announced(String orderId) throws E {
    return facts.find(announcedKey(orderId), Announced.class).orElse(Announced.NONE).marks();
  }

  /** Those that may be told of this restaurant's orders. */
  public List<Webhook> reaching(String restaurantId) throws E {
    List<Webhook> webhooks = of(restaurantId);
    webhooks.addAll(of(null));
    return webhooks;
  }

  /** Every reader comes here, so none can miss a new owner. */
  public Optional<Webhook> find(String id) throws E {
    Webhook webhook = facts.find(key(id), Webhook.class).orElse(null);
    if (webhook == null || webhook.state() == Webhook.State.REMOVED) {
      return Optional.ofNullable(webhook);
    }
    boolean hasSameOwner =
        webhook.restaurantId() == null
            || Objects.equals(webhook.owner(), owner(webhook.restaurantId()));
    // The owners are compared too, because old data has no record of endings.
    boolean hasEnded =
        !hasSameOwner
            || new AccessHistory<>(facts).hasEnded(webhook.accessEntry(), webhook.owner());
    return Optional.of(hasEnded ? webhook.in(Webhook.State.OWNER_CHANGED) : webhook);
  }

  boolean isOn(String id) throws E {
    return find(id).filter(webhook -> webhook.state() == Webhook.State.ON).isPresent();
  }

  /**
   * @param restaurantId null for the webhooks of all restaurants
   */
  public List<Webhook> of(String restaurantId) throws E {
    List<Webhook> webhooks = new ArrayList<>();
    for (String id : ids(restaurantId)) {
      find(id).ifPresent(webhooks::add);
    }
    return webhooks;
  }

  List<String> ids(String restaurantId) throws E {
    return facts.find(registeredKey(restaurantId), Registered.class).orElse(Registered.NONE).ids();
  }

  /** As in {@link SetAddressAllowlist}. */
  public List<String> exceptions() throws E {
    return facts
        .find(EXCEPTIONS_KEY, AddressAllowlist.class)
        .map(AddressAllowlist::addresses)
        .orElse(List.of());
  }

  record AddressAllowlist(List<String> addresses) {}

  /** Null if nobody owns it, or the owner's account is deleted. */
  String owner(String restaurantId) throws E {
    String owner = AccountStorageSchema.owner(facts, restaurantId).orElse(null);
    return owner == null || AccountStorageSchema.living(facts, owner).isEmpty() ? null : owner;
  }
}
