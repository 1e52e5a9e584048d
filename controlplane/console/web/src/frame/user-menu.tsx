/** Shows the signed-in user and the account's name, which the user needs for the next sign-in. */
import { CircleUser } from "lucide";
import type { VNode } from "preact";
import { json } from "../data/api.ts";
import { cloud } from "../data/cloud.ts";
import { chooseTheme, themes, useTheme } from "../data/theme.ts";
import type { Session } from "../data/types.gen.ts";
import { Icon } from "../parts/icon.tsx";
import { Menu } from "../parts/menu.tsx";
import type { Page } from "../registry/page.ts";
import { words } from "../words.ts";

function ThemeChoice(): VNode {
  const [chosen] = useTheme();
  return (
    <div class="segments" role="group" aria-label={words.theme.title}>
      {themes.map((theme) => <button key={theme} aria-pressed={theme === chosen} onClick={() => chooseTheme(theme)}>{words.theme[theme]}</button>)}
    </div>
  );
}

export function UserMenu({ session, pages }: { session: Session; pages: readonly Page[] }): VNode {
  const person = session.person ?? session.user;
  const account = session.account_name ?? session.account;
  const links = pages.filter((p) => p.group === "My account" || p.group === "Help").map((p) => ({ name: p.title, to: p.addresses[0] }));
  const signOut = { name: words.signOut, run: () => void json("session", "DELETE").then(() => cloud.end()) };
  const name = <span class="cut p2">{person !== account && <><bdi>{person}</bdi> · </>}<b><bdi>{account}</bdi></b></span>;
  // Speech input needs the visible text in the button's name.
  const label = words.userMenu(person === account ? account : `${person} · ${account}`);

  return (
    <Menu label={label} text={<><Icon of={CircleUser} />{name}</>} items={[...links, signOut]}>
      <ThemeChoice />
      <p class="faint">{words.signedIn(session.user, session.account)}</p>
    </Menu>
  );
}
