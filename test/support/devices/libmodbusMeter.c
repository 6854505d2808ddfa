/*
 * A Modbus RTU server on libmodbus that answers like an Eastron SDM630. It shares no code with edso's drivers.
 *
 * Usage: libmodbusMeter TTY BAUD UNIT_ID DELAY_MS MAX_REGISTERS FOLLOWS_POWER
 *
 * The meter waits DELAY_MS before each answer, plus the time that request and answer would take on a real bus. It
 * refuses a read of more than MAX_REGISTERS. The voltage varies slowly. The energy counter follows the power if
 * FOLLOWS_POWER is 1, and each SIGUSR1 adds 500 Wh to it.
 */
#include <errno.h>
#include <math.h>
#include <modbus.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define IDENTITY_ADDRESS 0xFC00
#define IDENTITY_REGISTERS 4
#define BITS_PER_BYTE 10.0
#define EXPORT_KWH 234.5
#define STEP_KWH 0.5

static volatile sig_atomic_t is_running = 1;
static volatile sig_atomic_t steps = 0;

static void stop(int signal_number) {
  (void)signal_number;
  is_running = 0;
}

static void step(int signal_number) {
  (void)signal_number;
  steps++;
}

static double now_seconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec + now.tv_nsec / 1e9;
}

static void sleep_ms(double ms) {
  struct timespec length = {(time_t)(ms / 1000), (long)(fmod(ms, 1000) * 1e6)};
  nanosleep(&length, NULL);
}

/* The most significant word comes first. modbus_set_float_abcd() of libmodbus 3.1.6 writes DCBA on little-endian hosts. */
static void put_float(uint16_t *registers, int address, float value) {
  uint32_t bits;
  memcpy(&bits, &value, sizeof bits);
  registers[address] = bits >> 16;
  registers[address + 1] = bits & 0xffff;
}

/* The third phase exports. */
static void put_measurements(uint16_t *registers, float volts, float amperes, double import_kwh) {
  float total_watts = 0;
  for (int phase = 0; phase < 3; phase++) {
    float volt_amperes = (volts + phase) * (amperes + phase), sign = phase == 2 ? -1 : 1;
    total_watts += sign * volt_amperes;
    put_float(registers, 0x00 + 2 * phase, volts + phase);
    put_float(registers, 0x06 + 2 * phase, amperes + phase);
    put_float(registers, 0x0C + 2 * phase, sign * volt_amperes);
    put_float(registers, 0x12 + 2 * phase, volt_amperes);
    put_float(registers, 0x18 + 2 * phase, 10 + phase);
    put_float(registers, 0x1E + 2 * phase, sign * 0.98f);
    put_float(registers, 0x15A + 2 * phase, import_kwh / 3);
    put_float(registers, 0x160 + 2 * phase, EXPORT_KWH / 3);
  }
  put_float(registers, 0x2A, volts + 1);
  put_float(registers, 0x2E, amperes + 1);
  put_float(registers, 0x30, 3 * amperes + 3);
  put_float(registers, 0x34, total_watts);
  put_float(registers, 0x38, 3 * volts * amperes);
  put_float(registers, 0x3C, 33);
  put_float(registers, 0x3E, 0.97f);
  put_float(registers, 0x42, 12);
  put_float(registers, 0x46, 49.98f);
  put_float(registers, 0x48, import_kwh);
  put_float(registers, 0x4A, EXPORT_KWH);
  put_float(registers, 0x4C, 1.5f);
  put_float(registers, 0x4E, 2.5f);
  put_float(registers, 0x156, import_kwh + EXPORT_KWH);
  put_float(registers, 0x158, 4.0f);
}

static int is_read(const uint8_t *request) { return request[1] == 3 || request[1] == 4; }

static int register_count(const uint8_t *request) { return request[4] << 8 | request[5]; }

/* A pseudo-terminal has no baud rate, so the meter waits for the bytes and for two silent intervals. */
static double bus_time_ms(const uint8_t *request, int length, int baud) {
  int answer_length = is_read(request) ? 5 + 2 * register_count(request) : 8;
  double bytes_ms = (length + answer_length) * BITS_PER_BYTE * 1000 / baud;
  return bytes_ms + 2 * 3.5 * BITS_PER_BYTE * 1000 / (baud > 19200 ? 19200 : baud);
}

static void answer(modbus_t *bus, const uint8_t *request, int length, modbus_mapping_t *mapping, int max_registers) {
  /* The serial number 20239784, a meter code and a firmware version; all three are made up. */
  static uint16_t identity[IDENTITY_REGISTERS] = {0x0134, 0xD5A8, 0x0070, 0x0118};
  int address = request[2] << 8 | request[3], count = register_count(request);
  int splits_float = ((address | count) & 1) && address < IDENTITY_ADDRESS;
  if (is_read(request) && (count > max_registers || splits_float)) {
    modbus_reply_exception(bus, request, MODBUS_EXCEPTION_ILLEGAL_DATA_VALUE);
  } else if (request[1] == 3 && address >= IDENTITY_ADDRESS && address + count <= IDENTITY_ADDRESS + IDENTITY_REGISTERS) {
    modbus_mapping_t block = {
        .start_registers = IDENTITY_ADDRESS, .nb_registers = IDENTITY_REGISTERS, .tab_registers = identity};
    modbus_reply(bus, request, length, &block);
  } else {
    modbus_reply(bus, request, length, mapping);
  }
}

int main(int argc, char **argv) {
  if (argc != 7) {
    fprintf(stderr, "usage: %s TTY BAUD UNIT_ID DELAY_MS MAX_REGISTERS FOLLOWS_POWER\n", argv[0]);
    return 64;
  }
  int baud = atoi(argv[2]), unit_id = atoi(argv[3]), delay_ms = atoi(argv[4]), max_registers = atoi(argv[5]);
  int follows_power = atoi(argv[6]);
  modbus_t *bus = modbus_new_rtu(argv[1], baud, 'N', 8, 1);
  modbus_set_slave(bus, unit_id);
  if (modbus_connect(bus) != 0) {
    fprintf(stderr, "cannot open %s: %s\n", argv[1], modbus_strerror(errno));
    return 1;
  }
  /* The holding registers give the system type (3P4W), the parity (none), the unit id and the baud rate (9600). */
  modbus_mapping_t *mapping = modbus_mapping_new_start_address(0, 0, 0, 0, 0, 0x0080, 0, 0x0180);
  put_float(mapping->tab_registers, 0x0A, 3);
  put_float(mapping->tab_registers, 0x12, 0);
  put_float(mapping->tab_registers, 0x14, unit_id);
  put_float(mapping->tab_registers, 0x1C, 2);
  signal(SIGINT, stop);
  signal(SIGTERM, stop);
  signal(SIGUSR1, step);
  modbus_set_indication_timeout(bus, 1, 0);
  fprintf(stderr, "the meter answers on %s\n", argv[1]);

  uint8_t request[MODBUS_RTU_MAX_ADU_LENGTH];
  double started = now_seconds(), last = started, import_kwh = 12345.678;
  while (is_running) {
    int length = modbus_receive(bus, request);
    if (length < 0 && (errno == EIO || errno == EBADF)) break;
    if (length <= 0) continue;
    double now = now_seconds();
    float volts = 230.0f + 2 * sinf(now - started), amperes = 4.0f;
    if (follows_power) import_kwh += 3 * volts * amperes * (now - last) / 3600 / 1000;
    last = now;
    put_measurements(mapping->tab_input_registers, volts, amperes, import_kwh + steps * STEP_KWH);
    sleep_ms(delay_ms + bus_time_ms(request, length, baud));
    answer(bus, request, length, mapping, max_registers);
  }
  modbus_mapping_free(mapping);
  modbus_close(bus);
  modbus_free(bus);
  return 0;
}
