package instance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/coder/websocket"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func tunnelCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "tunnel NAME|ID [PORT]", Short: "Open a tunnel to a port of an instance without a public address",
		Args: cobra.RangeArgs(1, 2),
		Long: "Connect standard input and output to a TCP port of an instance, through an EC2 Instance Connect Endpoint in\n" +
			"its VPC. The default port is 22.",
		Example: "  ssh -o ProxyCommand='mica tunnel %h %p' admin@web",
		RunE: func(cmd *cobra.Command, args []string) error {
			guest, err := openTunnel(cmd, args[0], cmp.Or(strings.Join(args[1:], ""), "22"))
			if err != nil {
				return err
			}
			defer guest.Close()
			defer context.AfterFunc(cmd.Context(), func() { _ = guest.Close() })() // ssh ends its proxy by a signal
			go func() {
				_, _ = io.Copy(guest, cmd.InOrStdin()) // EOF does not close the connection, because a response may still arrive
			}()
			_, err = io.Copy(cmd.OutOrStdout(), guest)
			if cmd.Context().Err() != nil {
				return nil
			}
			return err
		},
	}
	return cli.WithProfile(c)
}

// openTunnel connects to a port of an instance. Other users than the operator connect through the API. As in mica ssh,
// root on a server also reaches the instances that the keys in the environment do not find.
func openTunnel(cmd *cobra.Command, name, port string) (net.Conn, error) {
	c, err := cli.NewAPI(cmd)
	if err == nil && !c.IsLocalOperator(cmd) {
		var i *gen.Instance
		if i, err = c.FindInstance(cmd.Context(), name); err == nil {
			return tunnelByAPI(cmd.Context(), c, i, port)
		}
	}
	if err != nil && cli.ChoseCloudByFlag(cmd) {
		return nil, err
	}

	conn, adminErr := cli.Join(cmd, cli.Path("/v1/endpoints", name, "tunnel")+"?to="+url.QueryEscape(port))
	if err != nil && operator.IsNoServer(adminErr) {
		return nil, err
	}
	return conn, adminErr
}

func tunnelByAPI(ctx context.Context, c *cli.API, i *gen.Instance, port string) (net.Conn, error) {
	if isIPv6Only(i) {
		return nil, noIPv6Tunnel(client.Label(i))
	}
	endpoint, err := connectEndpoint(ctx, c, ptr.Val(i.VpcId))
	if err != nil {
		return nil, err
	}
	return dialTunnel(ctx, c, url.Values{
		"instanceConnectEndpointId": {endpoint}, "privateIpAddress": {ptr.Val(i.PrivateIpAddress)},
		"remotePort": {port},
	})
}

// connectEndpoint returns the ID of a usable Instance Connect Endpoint in a VPC.
func connectEndpoint(ctx context.Context, c *cli.API, vpc string) (string, error) {
	filters := []*gen.Filter{client.Filter("vpc-id", vpc), client.Filter("state", "create-complete")}
	out, err := client.Do(ctx, c.Client, &gen.DescribeInstanceConnectEndpointsRequest{Filters: filters})
	if err != nil {
		return "", err
	}
	if len(out.InstanceConnectEndpoints) == 0 {
		return "", fmt.Errorf("%s has no Instance Connect Endpoint; "+
			"create one with `aws ec2 create-instance-connect-endpoint --subnet-id SUBNET`", vpc)
	}
	return *out.InstanceConnectEndpoints[0].InstanceConnectEndpointId, nil
}

// dialTunnel opens the WebSocket of EC2 Instance Connect.
func dialTunnel(ctx context.Context, c *cli.API, query url.Values) (net.Conn, error) {
	if c.Keys.Token != "" {
		query.Set("X-Amz-Security-Token", c.Keys.Token)
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, c.Endpoint+"/openTunnel?"+query.Encode(), nil)
	if err != nil {
		return nil, err
	}
	signer := auth.Signer{
		AccessKey: c.Keys.AccessKey, Secret: c.Keys.Secret, Region: c.Region, Service: "ec2-instance-connect",
	}
	if err := signer.Presign(r, time.Now(), time.Minute); err != nil {
		return nil, err
	}
	ws, err := dialWebSocket(ctx, c, r)
	if err != nil {
		return nil, fmt.Errorf("cannot open the tunnel: %w", err)
	}
	return websocket.NetConn(ctx, ws, websocket.MessageBinary), nil
}

// dialWebSocket sends a signed request for a WebSocket.
func dialWebSocket(ctx context.Context, c *cli.API, r *http.Request) (*websocket.Conn, error) {
	options := &websocket.DialOptions{HTTPClient: c.HTTP, HTTPHeader: r.Header}
	ws, refused, err := websocket.Dial(ctx, r.URL.String(), options) //nolint:bodyclose // the library closes it
	if err != nil && refused != nil && refused.Body != nil {
		body, _ := io.ReadAll(refused.Body) // the status is reported in any case
		reason := cmp.Or(ptr.Val(apierr.FromResponse(0, body)).Message, strings.TrimSpace(string(body)))
		return nil, fmt.Errorf("%s: %s", refused.Status, reason)
	}
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err // the URL may be signed, so it stays out of the message
	}
	return ws, err
}
