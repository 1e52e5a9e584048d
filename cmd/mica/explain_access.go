package main

import (
	"fmt"
	"io"
	"net/http"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/services/iam"
)

func explainAccessCommand() *cobra.Command {
	var given []string
	c := onAdmin(&cobra.Command{
		Use: "access WHO ACTION [RESOURCE]", Short: "Which statement of which policy lets somebody do something, or does not", Args: cobra.RangeArgs(2, 3),
		Long: "Say what decides a call, by the code that decides real ones, without making it. WHO is the ARN of a user, a role or an\n" +
			"account's root, the id of an access key, or a name that one user or role alone has. RESOURCE is an id or an ARN; its\n" +
			"tags and other properties count as they are now. What only the request would say, --given says.",
		Example: "  mica explain access amy ec2:StopInstances i-0123456789abcdef0\n  mica explain access amy CreateVolume --given ec2:VolumeSize=500",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		q := url.Values{"who": {args[0]}, "action": {args[1]}, "given": given}
		if len(args) > 2 {
			q.Set("resource", args[2])
		}
		var e iam.Explanation
		if err := c.do(cmd.Context(), http.MethodGet, "/v1/access/explain?"+q.Encode(), nil, &e); err != nil {
			return err
		}
		if asJSON, _ := cmd.Flags().GetBool("json"); asJSON {
			return printJSON(cmd, e)
		}
		printAccess(cmd.OutOrStdout(), &e)
		return nil
	})
	c.Flags().StringArrayVar(&given, "given", nil, "a condition key of the request, as `key=value`; may be repeated")
	c.Flags().Bool("json", false, "as JSON, with all condition keys")
	return c
}

func printAccess(w io.Writer, e *iam.Explanation) {
	may := "may not"
	if e.Decision == "allowed" {
		may = "may"
	}
	fmt.Fprintf(w, "%s %s do %s to %s\n  because  %s\n", e.Who, may, e.Action, e.Resource, e.Because)
	for _, s := range e.Statements {
		fmt.Fprintf(w, "  %-7s  %s, statement %d, line %d\n", s.Effect, s.Policy, s.Statement, s.Line)
	}
	for _, warning := range e.Warnings {
		fmt.Fprintf(w, "  warning  %s\n", warning)
	}
}
