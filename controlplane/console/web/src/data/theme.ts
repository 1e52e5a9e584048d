/** The light or dark theme. The browser remembers the user's choice. */
import { changeSignal } from "./hooks.ts";

export const themes = ["system", "light", "dark"] as const;
export type Theme = (typeof themes)[number];

const key = "mica-theme";
const systemIsDark = matchMedia("(prefers-color-scheme: dark)");
const [announce, useChanges] = changeSignal();

const chosen = (): Theme => themes.find((theme) => theme === localStorage.getItem(key)) ?? "system";

function apply(): void {
  document.documentElement.dataset["theme"] = chosen();
  announce();
}

export function chooseTheme(theme: Theme): void {
  localStorage.setItem(key, theme);
  apply();
}

/** Draws a component again when the theme changes. */
export function useTheme(): [chosen: Theme, isDark: boolean] {
  useChanges();
  const theme = chosen();
  return [theme, theme === "system" ? systemIsDark.matches : theme === "dark"];
}

apply();
systemIsDark.addEventListener("change", apply);
addEventListener("storage", apply);
