// What a process can find out about its machine. All of it follows from the seed.
#pragma once

#include <cstddef>
#include <cstdint>

namespace touchline::guest {

/// Also makes the kernel refuse to run other programs.
void start_machine(int process_id, uint64_t seed, bool has_quick_passwords);

/// These bytes can be predicted from the seed.
void fill_randomly(void* buffer, size_t size);

/// When the process last finished syncing a file.
int64_t last_sync_ns();

} // namespace touchline::guest
