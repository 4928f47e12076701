// Assembles the bank: its entities, what customers can view or download, and its schedule.
#include "entities.hpp"

#include <touchline/route.hpp>

namespace bank {

namespace {

using namespace touchline;

/// Completed transfers, by payer.
constexpr view<StartTransfer> payments{"payments"};

rows<StartTransfer> payments_of(const std::string&, const Transfer& state) {
  if (state.stage() != COMPLETED)
    return {};
  return {{state.order().account(), state.order()}};
}

/// Quotes a text, and keeps spreadsheets from reading it as a formula.
std::string csv_field(const std::string& text) {
  std::string field = text.find_first_of("=+-@\t\r") == 0 ? "\"'" : "\"";
  for (const char x : text)
    field.append(x == '"' ? 2 : 1, x);
  return field + '"';
}

/// Sends one page of the view at a time, so the file can have any length.
route_result payments_csv(const route_request&, query_context& query) {
  auto next = [range = view_range{.prefix = query.caller().account}](
                query_context& later) mutable -> chunk_result {
    const auto page = later.views().page(payments, range);
    if (!page)
      return tl::unexpected{page.error()};
    stream_chunk chunk{.is_last = page->next.empty()};
    for (const auto& x : page->rows)
      chunk.bytes += csv_field(x.to()) + ',' + std::to_string(x.cents()) + ','
                     + csv_field(x.reference()) + "\r\n";
    range.after = page->next;
    return chunk;
  };
  return route_response{
    .body = "to,cents,reference\r\n", .stream = next, .file_name = "payments.csv"};
}

route_result receipt(const route_request& request, query_context& query) {
  const auto found = query.ask(make<GetTransfer>(
    {.account = query.caller().account, .transfer = request.parameter("transfer")}));
  if (!found)
    return tl::unexpected{found.error()};
  if (found->stage() != COMPLETED)
    return refuse(CONFLICT, "Only a completed transfer has a receipt.");
  const auto& order = found->order();
  return route_response{"<!doctype html><title>Receipt</title><p>You paid "
                        + escape_html(order.to()) + ' ' + std::to_string(order.cents())
                        + " cents.<p>" + escape_html(order.reference())};
}

/// The date in its name makes each month's transfer a new one.
StartTransfer monthly_rent() {
  return make<StartTransfer>(
    {.account = "branch", .transfer = "rent-{date}", .to = "landlord", .cents = 250'000});
}

} // namespace

application bank_application() {
  return application{"bank", bank_messages()}
    .version("1.1.1")
    .revision(2, "1.1.0")
    .entity<account>()
    .entity<transfer>()
    .view(payments, "transfer", payments_of)
    .route("GET /v1/payments.csv", payments_csv,
           {.name = "payments.csv",
            .allow = permission::signed_in,
            .content_type = "text/csv; charset=utf-8",
            .description = "Download your completed transfers"})
    .route("GET /v1/receipts/{transfer}", receipt,
           {.name = "receipt.get",
            .allow = permission::signed_in,
            .description = "Show the receipt for one of your transfers",
            .parameters = {{"transfer", "The transfer's name"}}})
    .schedule("rent", monthly_rent(), "0 9 1 * *");
}

} // namespace bank
