// The read model of all leagues, with their divisions, cups and seasons.
#pragma once

#include "messages/league/administration/leagues.hpp"
#include "messages/league/values.pb.h"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/models/model_keeper.hpp"

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::front {

/// An index has a part for each audience, so that nobody has to skip the leagues that they may not
/// read.
template <class Value>
struct by_audience : std::array<Value, Audience_ARRAYSIZE> {
  Value& of(Audience audience) { return this->at(static_cast<std::size_t>(audience)); }
  const Value& of(Audience audience) const { return this->at(static_cast<std::size_t>(audience)); }
};

/// The leagues that a caller may read.
struct league_rights {
  /// `Grant{}` is a visitor.
  league_rights(const Grant& who, bool has_public_reads);

  bool may_read(const std::string& pyramid, Audience audience) const {
    return audiences.of(audience) || own.contains(pyramid);
  }

  /// Whether a competition of a league that the caller may read is listed, with its teams.
  bool may_list(const std::string& pyramid, Published choice) const {
    return choice != NOT_PUBLISHED || is_in_every_league || own.contains(pyramid);
  }

  by_audience<bool> audiences{};
  /// The caller's account belongs to no league, and therefore to all.
  bool is_in_every_league = false;
  /// The leagues that the caller belongs to.
  std::set<std::string> own;
};

/// A division or cup that has a season.
struct listed_division {
  /// A former key is listed separately, under the name of the division that it has become.
  std::string key;
  std::string name;
  std::string newest_season;
  bool is_cup = false;
  /// Its entry in /v1/leagues.
  std::string json;
  Published choice = NOT_CHOSEN;
};

/// The competitions that belong to a league now, including those of leagues that have joined it.
struct league_listing {
  std::string name;
  /// In the league's order, and then its cups.
  std::vector<listed_division> divisions;
};

/// Its keys are those of leagues.
class league_index final : public read_model {
public:
  /// Is told the key of a league whose listing or audience may have changed, or an empty key if
  /// that is true of all.
  using observer = std::function<void(const std::string& pyramid)>;

  explicit league_index(model_keeper& keeper);

  /// Call it before the keeper starts.
  void observe(observer added) { observers_.push_back(std::move(added)); }

  /// Refreshes a league and those that it is joined with. Null where `refresh` would return false.
  std::shared_ptr<const league_listing> listing_of(const std::string& pyramid);

  /// The first key after `after` of a league that the caller may read, or that is stale. Empty if
  /// there is none.
  std::string next_key(const std::string& after, const league_rights& rights) const;

  /// Whether any league's audience is EVERYBODY. Nothing if that is not known yet.
  std::optional<bool> has_public_league();

  // These tell of a league as it was last refreshed.

  bool contains(const std::string& pyramid) const { return tenants_.contains(pyramid); }
  Audience audience_of(const std::string& pyramid) const { return find(pyramid).audience; }
  /// Whether the league has chosen what visitors get of any competition.
  bool has_choices(const std::string& pyramid) const {
    return !find(pyramid).disclosure.competitions().empty();
  }
  /// The league that it has joined, if both say so; else empty.
  std::string joined_to(const std::string& pyramid) const;
  /// The leagues whose divisions it lists.
  std::vector<std::string> members_of(const std::string& pyramid) const {
    return find(pyramid).members;
  }

  using read_model::is_built;

private:
  /// What the newest season of a cup, or of a division that its league does not describe, says.
  struct heading {
    std::string name;
    bool is_cup = false;
  };

  struct competition {
    /// Sorted, and never empty.
    std::vector<std::string> seasons;
    /// Read when it is needed, because a season's state is large.
    std::optional<heading> newest;
  };

  /// What is stored under one league's key.
  struct tenant {
    League described;
    std::vector<std::string> members;
    bool has_rules = false;
    Audience audience = BY_FRONT;
    Disclosure disclosure;
    std::map<std::string, competition> competitions;
    /// Null when it is out of date.
    std::shared_ptr<const league_listing> listing;
  };

  std::string key_of(const std::string& address) const override;
  bool is_affected_by(std::string_view kind, const Record& record) const override;
  bool update(const std::string& address) override;
  void clear() override;
  std::size_t size() const override { return tenants_.size(); }

  const tenant& find(const std::string& pyramid) const;
  bool update_description(const std::string& address, tenant& out);
  bool update_audience(const std::string& address, tenant& out);
  bool update_season(const std::string& address, tenant& out);
  void invalidate_joined(const std::string& pyramid);
  const heading* heading_of(const std::string& key, competition& x);
  std::shared_ptr<const league_listing> make_listing(const std::string& pyramid, tenant& own);

  std::map<std::string, tenant> tenants_;
  by_audience<std::set<std::string>> keys_;
  std::vector<observer> observers_;
};

} // namespace touchline::front
