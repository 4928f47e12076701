// Tells the administrator about ties that decide a season.
export const Ties = () => null;
