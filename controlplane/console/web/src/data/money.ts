/** Formats an amount with two decimals, or with two significant digits if that shows more. */
export function money(amount: number, unit: string): string {
  const decimals = amount === 0 ? 2 : Math.min(10, Math.max(2, 1 - Math.floor(Math.log10(Math.abs(amount)))));
  return `${amount.toFixed(decimals)} ${unit}`;
}
