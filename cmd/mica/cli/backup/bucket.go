package backup

import (
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/bucket"
	"github.com/micacloud/mica/controlplane/backup"
)

func restoreBucketCommand() *cobra.Command {
	var in backup.BucketRequest
	var at string
	c := &cobra.Command{
		Use: "restore-bucket BUCKET", Short: "Restore one S3 bucket, or some of its keys, from a backup", Args: cobra.ExactArgs(1),
		Long: "Add the versions that the bucket lacks, and replace those that are known to be damaged. Newer objects stay.\n" +
			"A bucket that does not exist is created in its original account.",
		Example: "  mica backup restore-bucket photos --prefix 2026/\n" +
			"  mica backup restore-bucket photos --into photos-march --at 2026-03-01",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if in.At, err = cli.ParseAt(at); err != nil {
				return err
			}
			in.Bucket, in.DryRun = args[0], cli.Bool(cmd, "dry-run")
			j, err := cli.Post[backup.BucketJob](cmd, "/v1/buckets/restore", in)
			return bucket.Follow(cmd, j, err)
		},
	}
	f := c.Flags()
	f.StringVar(&in.Into, "into", "", "`bucket` that gets the objects (default: the same bucket)")
	f.StringVar(&in.Prefix, "prefix", "", "restore only the keys that begin with this `text`")
	f.StringVar(&in.From, "from", "", "`backup` to restore from, or peer for the peer copy (default: the newest intact backup)")
	f.StringVar(&at, "at", "", "restore from the newest backup at or before this `time` in UTC, such as 2026-03-01T12:00")
	f.BoolVar(&in.NewIndex, "new-index", false, "if the bucket's index is damaged, set its files aside and return the bucket to the backup")
	return bucket.WithJobFlags(c)
}
