/** The CRC-32 of zip archives (IEEE 802.3). pako does not export its own. */
const TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let remainder = byte;
  for (let bit = 0; bit < 8; bit += 1) remainder = remainder & 1 ? 0xedb88320 ^ (remainder >>> 1) : remainder >>> 1;
  return remainder;
});

/** Continues the checksum `previous` over further bytes. The checksum of no bytes is 0. */
export function crc32(previous: number, bytes: Uint8Array): number {
  let crc = ~previous;
  for (let at = 0; at < bytes.length; at += 1) crc = (TABLE[(crc ^ (bytes[at] as number)) & 0xff] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
}
