export const pagerWords = { previous: "Previous page", next: "Next page", page: (n: number): string => `Page ${n}` };
