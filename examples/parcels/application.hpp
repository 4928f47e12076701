// A parcel service: workflows book couriers within their rate limit, and bill depots each month.
#pragma once

#include "parcels_messages.hpp"

touchline::application parcels_application();
