#pragma once

// Functions of the C library whose last bits differ from one machine to the next, made of
// operations that IEEE 754 rounds exactly: the same doubles everywhere.

namespace touchline::league {

/// e^x for |x| <= 8, within 10^-13 of the true value.
double exponential(double x) noexcept;

/// The natural logarithm of a positive, normal number, within 10^-14.
double logarithm(double x) noexcept;

} // namespace touchline::league
