#include "entities.hpp"

int main(int argc, char** argv) {
  return touchline::run(bank::bank_application(), argc, argv);
}
