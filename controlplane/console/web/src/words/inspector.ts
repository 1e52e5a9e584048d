/** The texts of Inspector. */
export const inspectorWords = {
  status: "Status",
  setting: {
    title: "Inspector", on: "On", off: "Off", enable: "Turn on", disable: "Turn off",
    about: "Inspector checks Debian and Ubuntu instances for vulnerable packages, and all instances for ports that are open to the internet.",
    disables: "Inspector stops scanning this account's instances in this region, and no longer shows their findings.",
  },
  scan: {
    title: "Instances", none: "No instances.", instance: "Instance", last: "Last scan", unknown: "?",
    scanned: "Scanned", notScanned: "Not scanned", excluded: "Excluded by tag",
    missing: "This instance does not exist, or it is excluded while Inspector is off.",
  },
  severities: { critical: "Critical", high: "High", medium: "Medium", low: "Low", all: "All" },
  finding: {
    title: "Findings", one: "Finding", severity: "Severity", installed: "Installed", open: "Open instance",
    all: "All findings", fixable: "Fix available", more: (n: number) => `and ${n} more`,
    none: "No findings.", noFixes: "No findings have a fix.", unknown: "The instance was not scanned, so it may have vulnerable packages.",
  },
  feed: {
    title: "Advisory feeds", none: "No feeds. Inspector needs a feed for each release of Debian and Ubuntu that your guests run.",
    add: "Add feed", adds: "The cloud downloads the release's advisories now, and then every day.",
    release: "Release", releaseHelp: "For example, debian:13 or ubuntu:24.04.",
    url: "URL", urlHelp: "A ZIP archive with OSV records. The default is the feed's last URL, or else that of osv.dev.",
    count: "Advisories", newest: "Newest", source: "Source", imported: "Imported", download: "Download now",
    loading: "Loading", current: "Current", problem: "Needs attention",
    goes: (release: string) => `The advisories for ${release} are deleted. Instances of this release are no longer scanned in any account.`,
  },
};
