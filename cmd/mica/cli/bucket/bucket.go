// Package bucket has the operator's commands for the stores of S3 buckets.
package bucket

import (
	"cmp"
	"crypto/sha256"
	"encoding/xml"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
)

const path = "/v1/buckets"

// Names completes the names of all accounts' buckets.
var Names = cli.NamesAt(path, func(b adminapi.BucketView) string { return b.Name })

// Command returns `mica bucket`.
func Command() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "bucket", Short: "List, check, move, fail over and export the S3 buckets of all accounts"},
		listCommand(), showCommand(), scrubCommand(), moveCommand(), waitCommand(), cancelCommand(),
		failoverCommand(), keptCommand(), recoverCommand(), discardCommand())
}

func listCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List the buckets with their stores, sizes and damage", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.OrOwn(cmd, cli.Show(cmd, path, printBuckets), listOwnBuckets)
		},
	})
}

// ownBucket is a bucket as S3 lists it for its account.
type ownBucket struct {
	Name    string    `json:"name"`
	Created time.Time `json:"created" xml:"CreationDate"`
}

// listOwnBuckets sends its own request, because package client does not speak S3's protocol.
func listOwnBuckets(cmd *cobra.Command, api *cli.API) error {
	r, err := http.NewRequestWithContext(cmd.Context(), http.MethodGet, "/", nil)
	if err != nil {
		return err
	}
	r.Header.Set("X-Amz-Content-Sha256", fmt.Sprintf("%x", sha256.Sum256(nil)))
	response, err := api.Send(r, "s3", nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()

	var out struct {
		Buckets []ownBucket `xml:"Buckets>Bucket"`
		Message string      // of an error
	}
	err = xml.NewDecoder(response.Body).Decode(&out)
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("cannot list your buckets: %s", cmp.Or(out.Message, response.Status))
	}
	return cli.Result(cmd, out.Buckets, err, func() {
		cli.Table(cmd, out.Buckets, cli.Row{"bucket", "created"}, func(b ownBucket) cli.Row { return cli.Row{b.Name, cli.UTC(b.Created)} })
	})
}

func showCommand() *cobra.Command {
	return cli.ShowFromList(&cobra.Command{
		Use: "show BUCKET", Short: "Show a bucket's store, size and damage", Example: "  mica bucket show photos",
	}, "bucket", path, func(b adminapi.BucketView) []string { return []string{b.Name} })
}

func printBuckets(cmd *cobra.Command, all []adminapi.BucketView) {
	header := cli.Row{"bucket", "account", "store", "place", "size", "versions", "scrubbed", "state"}
	cli.Table(cmd, all, header, func(b adminapi.BucketView) cli.Row {
		place, versions := cmp.Or(b.Place, "-"), "-"
		if len(b.Servers) > 0 && !b.External {
			place += " on " + strings.Join(b.Servers, ", ")
		}
		if b.Versions != nil {
			versions = fmt.Sprint(*b.Versions)
		}
		return cli.Row{b.Name, b.Account, b.Store, place, size(b.Bytes), versions, cli.UTC(b.Scrubbed), state(b)}
	})

	for _, b := range all {
		if b.Problem != "" {
			cli.Printf(cmd, "%s: %s\n", b.Name, strings.ReplaceAll(b.Problem, "\n", "; "))
		}
		for _, text := range b.Damage {
			cli.Printf(cmd, "%s: %s\n", b.Name, cli.Printable(text))
		}
	}
}

func state(b adminapi.BucketView) string {
	switch {
	case b.Job != nil && b.Job.Stage == model.BucketFilling:
		return "failing over"
	case b.Problem != "":
		return "unavailable"
	case b.Job != nil && b.Job.Stage != model.BucketJobEnded:
		return cli.Either(b.Job.Kind == "move", "moving", "restoring")
	case b.Damaged > 0:
		return fmt.Sprintf("%d damaged", b.Damaged)
	case b.Scrubbing:
		return "scrubbing"
	}
	return "ok"
}

func size(bytes int64) string {
	value, units := float64(bytes)/1024, []string{"KiB", "MiB", "GiB", "TiB"}
	for value >= 1024 && len(units) > 1 {
		value, units = value/1024, units[1:]
	}
	return fmt.Sprintf("%.1f %s", value, units[0])
}

func scrubCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "scrub [BUCKET]", Short: "Read all data of a bucket, or of all buckets, and report damage", Args: cobra.MaximumNArgs(1),
		Example: "  mica bucket scrub photos",
		Long: "Read all data and compare it with its checksums, at the full speed of the disk. The command fails if it finds\n" +
			"damage, or cannot read a bucket. An external store checks its own disks.",
		RunE: func(cmd *cobra.Command, names []string) error {
			if len(names) == 0 {
				all, err := cli.Get[[]adminapi.BucketView](cmd, path)
				if err != nil {
					return err
				}
				names = cli.Map(all, func(b adminapi.BucketView) string { return b.Name })
			}

			var results []adminapi.BucketView
			bad := 0
			for _, name := range names {
				b, err := cli.Post[adminapi.BucketView](cmd, cli.Path(path, name, "scrub")+"?begin=true", nil)
				for err == nil && b.Scrubbing {
					b, err = cli.Post[adminapi.BucketView](cmd, cli.Path(path, name, "scrub"), nil)
				}
				if err != nil {
					return err
				}
				results = append(results, b)
				if b.Damaged > 0 || b.Problem != "" {
					bad++
				}
			}
			if err := cli.Result(cmd, results, nil, func() { printBuckets(cmd, results) }); err != nil || bad == 0 {
				return err
			}
			return fmt.Errorf("found damage or errors in %s; `mica backup restore-bucket` replaces damaged objects", cli.Counted(bad, "bucket"))
		},
	})
}
