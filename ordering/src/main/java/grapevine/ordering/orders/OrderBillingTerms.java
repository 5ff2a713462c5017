package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.marketplace.CourierFee;
import grapevine.ordering.offers.OfferClaims;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.Vat;

/**
 * An order's payment and VAT terms at the time it was placed. It also carries the customer's
 * language, and what a device has recorded of an offline sale.
 *
 * @param method null if nobody has said how it is paid at the door
 * @param account as in {@link CheckoutParameters}; null unless it is paid online
 * @param returnUrl the same
 * @param vat as {@link Vat#forOrder} gives it
 * @param breakdown in its compact form; null in older orders
 * @param claims null if the order has nothing to do with offers that count uses
 * @param language as in {@link PlaceOrder#language}
 * @param counter null unless the customer is in the restaurant
 * @param cashStepPence a payment in cash is rounded to a multiple of this. Null if it is not
 *     rounded
 * @param localMethods as in {@link CheckoutParameters}
 * @param deadline the same
 * @param deviceSale null if there is nothing to say
 * @param fixedReceipts true if each receipt stays as it was issued. Null in an older order, whose
 *     one receipt follows it
 * @param payPal as in {@link CheckoutParameters}
 * @param booksLevel the newest feature level whose rules of the books the order has, such as long
 *     {@link ReceiptNumbers}. Null in older orders
 * @param test true if the order is paid in Stripe's test mode. Such an order stays out of the books
 *     and takes no money in person. Else null
 * @param courierFee null unless it is a delivery that a marketplace's public couriers can claim,
 *     and in older orders
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderBillingTerms(
    PaymentMethod method,
    String account,
    String returnUrl,
    Vat vat,
    PriceBreakdown breakdown,
    OfferClaims claims,
    String language,
    Counter counter,
    Integer cashStepPence,
    Boolean localMethods,
    String deadline,
    DeviceSale deviceSale,
    Boolean fixedReceipts,
    Boolean payPal,
    Integer booksLevel,
    Boolean test,
    CourierFee courierFee) {
  /** It rises only when a rule of the books changes, and not with the cluster's feature level. */
  private static final int BOOKS_LEVEL = 12;

  /** Terms without PayPal, and before {@link #withCurrentRules}. */
  public OrderBillingTerms(
      PaymentMethod method,
      String account,
      String returnUrl,
      Vat vat,
      PriceBreakdown breakdown,
      OfferClaims claims,
      String language,
      Counter counter,
      Integer cashStepPence,
      Boolean localMethods,
      String deadline,
      DeviceSale deviceSale) {
    this(
        method,
        account,
        returnUrl,
        vat,
        breakdown,
        claims,
        language,
        counter,
        cashStepPence,
        localMethods,
        deadline,
        deviceSale,
        null,
        null,
        null,
        null,
        null);
  }

  /** Terms that say only how the order is paid and taxed. */
  public OrderBillingTerms(PaymentMethod method, String account, String returnUrl, Vat vat) {
    this(method, account, returnUrl, vat, null, null, null, null, null, null, null, null);
  }

  /** These terms with the rules of the books that new orders get. */
  public OrderBillingTerms withCurrentRules() {
    return new OrderBillingTerms(
        method,
        account,
        returnUrl,
        vat,
        breakdown,
        claims,
        language,
        counter,
        cashStepPence,
        localMethods,
        deadline,
        deviceSale,
        true,
        payPal,
        BOOKS_LEVEL,
        test,
        courierFee);
  }

  /** These terms with PayPal on the payment page. */
  public OrderBillingTerms withPayPal() {
    return new OrderBillingTerms(
        method,
        account,
        returnUrl,
        vat,
        breakdown,
        claims,
        language,
        counter,
        cashStepPence,
        localMethods,
        deadline,
        deviceSale,
        fixedReceipts,
        true,
        booksLevel,
        test,
        courierFee);
  }

  public OrderBillingTerms with(CourierFee fee) {
    return new OrderBillingTerms(
        method,
        account,
        returnUrl,
        vat,
        breakdown,
        claims,
        language,
        counter,
        cashStepPence,
        localMethods,
        deadline,
        deviceSale,
        fixedReceipts,
        payPal,
        booksLevel,
        test,
        fee);
  }

  /** These terms with the mark of a test order, which pays no courier. */
  public OrderBillingTerms asTest() {
    return new OrderBillingTerms(
        method,
        account,
        returnUrl,
        vat,
        breakdown,
        claims,
        language,
        counter,
        cashStepPence,
        localMethods,
        deadline,
        deviceSale,
        fixedReceipts,
        payPal,
        booksLevel,
        true,
        null);
  }
}
