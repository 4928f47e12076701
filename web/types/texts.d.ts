// The types of the texts, taken from their English files.

/** One argument for each of the names "team, points". */
type TextArguments<Names> = Names extends ''
  ? []
  : Names extends `${string},${infer Rest}`
    ? [unknown, ...TextArguments<Rest>]
    : [unknown];

/** A file of patterns as pages use it: the key "won(team, points)" is the function `won`. */
type Texts<File> = File extends string | string[]
  ? File
  : {
      [Key in keyof File as Key extends `${infer Name}(${string})` ? Name : Key]: Key extends `${string}(${infer Names})`
        ? (...values: TextArguments<Names>) => string
        : Texts<File[Key]>;
    };
