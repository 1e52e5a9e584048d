package e2e

import (
	"archive/zip"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleInspector reads the findings of simulated guests, which have open ports but no packages, and manages a feed.
//
//testrun:covers controlplane/services/inspector
func TestConsoleInspector(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image, o := m.ImportTiny(), newOwner(t, m)
	group := m.made("GroupId", "create-security-group", "--group-name", "web", "--description", "web")
	for port := 5400; port <= 5450; port++ { // more than one page, with PostgreSQL's port in the middle
		o.openToWorld(group, strconv.Itoa(port), strconv.Itoa(port))
	}
	excluded := "{Key=InspectorEc2Exclusion,Value=yes},{Key=Name,Value=" + strings.Repeat("long", 60) + "}"
	for _, tags := range []string{"{Key=Name,Value=shop}", excluded} {
		m.Run("--image-id", image, "--instance-type", "t3.nano", "--security-group-ids", group,
			"--tag-specifications", "ResourceType=instance,Tags=["+tags+"]")
	}

	o.open("Vulnerabilities")
	o.seesRow("shop", "Inspector is off")
	o.Click("Turn on")
	o.Sees("aws inspector2 enable")
	o.seesRow("shop", "needs qemu-guest-agent")
	o.seesRow("Not scanned", "?\t1+\t?\t?\t52+")
	o.seesRow("Excluded by tag", "?\t?\t?\t?\t?")
	o.Inspect("vulnerabilities")
	o.fitsLaptop("vulnerabilities")

	o.Click("shop")
	o.holds(`/High\s+Port 5432 /.test(document.querySelector("tbody tr")?.innerText)`)
	o.Sees("--sort-criteria")
	o.lacks("Port 5450")
	o.Click("Next page")
	o.Sees("Port 5450")
	o.lacks("Port 5432")
	o.Inspect("findings")
	o.fitsLaptop("findings")
	o.Click("Fix available")
	o.Sees("so it may have vulnerable packages")
	o.Click("All findings")
	o.Sees("Port 5432")

	o.open("Vulnerabilities")
	o.Click("Turn off")
	o.Submit()
	o.seesRow("shop", "Inspector is off")

	o.manageAdvisoryFeed()
}

func (o *owner) manageAdvisoryFeed() {
	mux := http.NewServeMux()
	mux.HandleFunc("/all.zip", func(w http.ResponseWriter, _ *http.Request) {
		archive := zip.NewWriter(w)
		defer archive.Close()
		if file, err := archive.Create("record.json"); err == nil {
			fmt.Fprintf(file, `{"id": "DEBIAN-CVE-2099-1", "modified": %q, "affected": [{"package": {"ecosystem": "Debian:12", "name": "bash"},
				"ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}]}]}]}`, time.Now().Format(time.RFC3339))
		}
	})
	site := httptest.NewServer(mux)
	defer site.Close()

	o.open("Advisory feeds")
	o.Click("Add feed…")
	o.Refused("is not a release", "Release", "bookworm", "URL", site.URL)
	o.Click("Add feed…")
	o.Submit("Release", "debian:12", "URL", site.URL+"/missing.zip")
	o.seesRow("debian:12", "404 Not Found")
	o.Inspect("advisory feeds")
	o.fitsLaptop("advisory feeds")

	o.Click("Add feed…")
	o.Submit("Release", "debian:12", "URL", site.URL+"/all.zip")
	o.Sees("mica advisory add debian:12 --url " + site.URL + "/all.zip")
	o.seesRow("debian:12", "Current")
	o.ClickInRow("debian:12", "Delete")
	o.Submit()
	o.Sees("No feeds.")
}
