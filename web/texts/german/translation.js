// The type that holds the German texts to the keys and parameters of the English ones.

/**
 * T with any words in place of its own.
 * @template T
 * @typedef {T extends string ? string
 *   : T extends (...all: infer A) => infer R ? (...all: A) => Translation<R>
 *   : {[K in keyof T]: Translation<T[K]>}} Translation
 */

export {};
