package backup

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// maxCA is the size of the largest file with CA certificates. The operator's API accepts 64 KiB.
const maxCA = 32 << 10

func addLoginFlags(c *cobra.Command) {
	f := c.Flags()
	f.String("bucket-access-key", "", "access `key` of the bucket (default: the stored one, or AWS_ACCESS_KEY_ID in each machine's environment)")
	f.String("bucket-secret-key", "", "secret `key` of the bucket, or @FILE to read it from a file")
	f.String("bucket-ca", "", "PEM `file` with the private CA of the bucket's endpoint")
	c.MarkFlagsRequiredTogether("bucket-access-key", "bucket-secret-key")
}

// loginChangeOf reads the flags of addLoginFlags. An empty value removes what is stored.
func loginChangeOf(cmd *cobra.Command) (change backup.LoginChange, err error) {
	secret, err := cli.Secret(cmd, "bucket-secret-key")
	if err != nil {
		return change, err
	}
	var ca []byte
	if file := cli.String(cmd, "bucket-ca"); file != "" {
		if ca, err = cli.ReadInput(cmd, file, maxCA+1); err != nil {
			return change, fmt.Errorf("--bucket-ca: %w", err)
		}
		if len(ca) == 0 || len(ca) > maxCA {
			return change, fmt.Errorf("--bucket-ca: %s must have only the endpoint's own CA, in at most %d KiB", file, maxCA>>10)
		}
	}

	change.AccessKey = cli.Given(cmd, "bucket-access-key", cli.String(cmd, "bucket-access-key"))
	change.SecretKey = cli.Given(cmd, "bucket-secret-key", secret)
	change.CA = cli.Given(cmd, "bucket-ca", pasted.Text(ca))
	return change, nil
}
