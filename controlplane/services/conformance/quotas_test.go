package conformance

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/internal/test/require"
)

const allRegions = "For all regions; set it in the first one"

// quotaNotes say what a quota counts, if its name does not. They are Markdown for docs/reference/quotas.md.
var quotaNotes = map[string]string{
	"vcpus-standard":                      "Running instances and unused capacity reservations of all families without their own quota",
	"vcpus-g":                             "G and VT families",
	"vcpus-high-memory":                   "U family",
	"memory-gib":                          "Running instances, including Spot instances, and unused capacity reservations",
	"volume-gib":                          "Total size of volumes of all types; the quota of each type also applies",
	"gib-gp2":                             "Total size of volumes of this type; Service Quotas shows TiB",
	"bucket-storage":                      "GiB in [buckets](../how-to/buckets.md). " + allRegions,
	"buckets":                             allRegions,
	"budgets-per-account":                 allRegions,
	"log-storage":                         "GiB of [log events](../how-to/cloudwatch.md#collect-logs)",
	"state-mib":                           "MiB of [stored records](#stored-records)",
	"instance-store-gb":                   "Instance store of running instances",
	"snapshots-per-region":                "Includes the snapshots of images",
	"snapshot-gib":                        "Each snapshot counts with the full size of its volume; excludes the operator's backups",
	"replica-gib":                         "Each [replicated](../how-to/replication.md) volume counts once, with its full size",
	"devices-per-region":                  "[GPUs and other devices](../how-to/devices.md) that running instances have through their types",
	"vpcs-per-region":                     "Includes the default VPC",
	"cidr-blocks-per-vpc":                 "Includes the primary block",
	"route-tables-per-vpc":                "Includes the main table",
	"routes-per-route-table":              "Excludes local routes; a prefix list counts at its maximum size",
	"public-access-exclusions-per-region": "Exclusions from VPC Block Public Access",
	"nat-gateways-per-zone":               "Pending or available",
	"peerings-per-vpc":                    "Active connections",
	"pending-peerings-per-region":         "Sent and received requests",
	"rules-per-security-group":            "In each direction",
	"rules-per-network-acl":               "In each direction",
	"flow-logs-per-resource":              "EC2 allows 250, but here each flow log takes space on the hosts",
	"volumes-per-region":                  "Checked by `CreateVolume`; includes root volumes",
	"image-tasks-per-region":              "Concurrent imports and exports",
	"active-experiments":                  "Fault experiments that have not ended",
	"secrets-per-region":                  "Includes secrets that are scheduled for deletion",
	"file-system-gib":                     "Counts sizes, not stored data. The sizes also count towards `volume-gib`.",
	"record-sets":                         "In all hosted zones of the account",
	"ssm-active-commands":                 "Commands that have not finished",
}

// quotaTable returns the Markdown table of some quotas, ordered by service and name.
func quotaTable(quotas []quota.Quota) string {
	slices.SortFunc(quotas, func(a, b quota.Quota) int {
		return cmp.Or(cmp.Compare(a.Service(), b.Service()), cmp.Compare(a.Name, b.Name))
	})

	var table strings.Builder
	table.WriteString("| Name | Default | Service | AWS's code | Notes |\n|---|---|---|---|---|\n")
	for _, q := range quotas {
		limit := strconv.Itoa(q.Default)
		if q.Default == quota.Unlimited {
			limit = "unlimited"
		}

		code := q.Code()
		if code == q.Name {
			code = ""
		}

		note := quotaNotes[q.Name]
		if q.Global {
			note = strings.TrimPrefix(note+". "+allRegions, ". ")
		}

		fmt.Fprintf(&table, "| `%s` | %s | %s | %s | %s |\n", q.Name, limit, q.Service(), code, note)
	}
	return table.String()
}

// withTable replaces the table that follows a named marker in a page.
func withTable(t *testing.T, page, name, table string) string {
	t.Helper()
	marker := "<!-- make docs generates this table of " + name + "; do not edit it. -->\n\n"
	old := regexp.MustCompile(regexp.QuoteMeta(marker) + `(\|.*\n)*`)
	if !old.MatchString(page) {
		t.Fatalf("docs/reference/quotas.md lacks the marker %q", marker)
	}
	return old.ReplaceAllLiteralString(page, marker+table)
}

// TestQuotasPage keeps the tables of docs/reference/quotas.md equal to the list behind `mica quota list`. MICA_UPDATE=1
// rewrites the tables, and keeps the page's prose.
func TestQuotasPage(t *testing.T) {
	all := services.New(services.Config{EC2: ec2.Deps{Regions: []ec2.Region{{Name: region}}}}).Quotas()
	for name := range quotaNotes {
		if !slices.ContainsFunc(all, func(q quota.Quota) bool { return q.Name == name }) {
			t.Errorf("quotaNotes describes %s, which is not a quota", name)
		}
	}

	var capacity, others []quota.Quota
	for _, q := range all {
		if q.Capacity {
			capacity = append(capacity, q)
		} else {
			others = append(others, q)
		}
	}

	file := filepath.Join("..", "..", "..", "docs", "reference", "quotas.md")
	have, err := os.ReadFile(file)
	require.NoError(t, err)
	want := withTable(t, string(have), "capacity quotas", quotaTable(capacity))
	want = withTable(t, want, "other quotas", quotaTable(others))

	if os.Getenv("MICA_UPDATE") != "" {
		require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
	} else if string(have) != want {
		t.Error("docs/reference/quotas.md does not list the quotas that the services have: run make docs")
	}
}
