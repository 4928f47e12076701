// Reads a QR code from the screen, with a decoder that shares no code with the page's encoder.
import { createRequire } from 'node:module';
import path from 'node:path';

const decode = createRequire(path.join(process.env.TOUCHLINE_BINARY_DIR, 'page-test', 'package.json'))('jsqr');

/** The text of the page's QR code; undefined if it cannot be read. */
export async function scanCode(page) {
  const png = await page.locator('.qr-code').screenshot();
  const { pixels, width, height } = await page.evaluate(async encoded => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(encoded), x => x.charCodeAt(0))]));
    const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
    canvas.drawImage(image, 0, 0);
    const { data } = canvas.getImageData(0, 0, image.width, image.height);
    return { pixels: data.join(), width: image.width, height: image.height };
  }, png.toString('base64'));
  return decode(Uint8ClampedArray.from(pixels.split(',')), width, height, { inversionAttempts: 'dontInvert' })?.data;
}
