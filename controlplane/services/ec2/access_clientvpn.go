package ec2

import (
	"maps"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (r *accessOf) clientVPNKeys(e *model.ClientVPNEndpoint, k conditionKeys) {
	k.set("ServerCertificateArn", e.ServerCertificate)
	k.set("ClientRootCertificateChainArn", e.ClientAuthority)
	if e.LogGroup != "" {
		group := r.ARN("logs", "log-group:"+e.LogGroup)
		k.set("CloudwatchLogGroupArn", group)
		k.set("CloudwatchLogStreamArn", group+":log-stream:"+e.LogStream)
	}
}

func (r *accessOf) newClientVPNKeys(in *gen.CreateClientVpnEndpointRequest, k conditionKeys) {
	log := ptr.Val(in.ConnectionLogOptions)
	r.clientVPNKeys(&model.ClientVPNEndpoint{
		ServerCertificate: ptr.Val(in.ServerCertificateArn), ClientAuthority: vpc.ClientAuthorityOf(in),
		LogGroup: ptr.Val(log.CloudwatchLogGroup), LogStream: ptr.Val(log.CloudwatchLogStream),
	}, k)
	r.writesConnectionLog(log, "*")
}

// writesConnectionLog adds the permissions to write an endpoint's log stream, which is named for the endpoint by default.
// Delivery does not check again.
func (r *accessOf) writesConnectionLog(log gen.ConnectionLogOptions, endpoint string) {
	if !ptr.Val(log.Enabled) || log.CloudwatchLogGroup == nil {
		return
	}
	stream := r.ARN("logs", "log-group:"+*log.CloudwatchLogGroup+":log-stream:"+ptr.Or(log.CloudwatchLogStream, endpoint))
	r.out = append(r.out, wire.Resource{ARN: stream, Action: "logs:CreateLogStream", Keys: conditionKeys{}},
		wire.Resource{ARN: stream, Action: "logs:PutLogEvents", Keys: conditionKeys{}})
}

// modifiedClientVPNKeys authorizes the endpoint a second time, with its new certificate and log group. A policy that limits
// them for new endpoints then also limits changes.
func (r *accessOf) modifiedClientVPNKeys(in *gen.ModifyClientVpnEndpointRequest) {
	log := ptr.Val(in.ConnectionLogOptions)
	if in.ServerCertificateArn == nil && log.CloudwatchLogGroup == nil {
		return
	}
	for _, res := range r.out {
		if typeOf(res) != "client-vpn-endpoint" {
			continue
		}
		res.Keys = maps.Clone(res.Keys)
		r.clientVPNKeys(&model.ClientVPNEndpoint{
			ServerCertificate: ptr.Val(in.ServerCertificateArn), LogGroup: ptr.Val(log.CloudwatchLogGroup), LogStream: ptr.Val(log.CloudwatchLogStream),
		}, res.Keys)
		r.out = append(r.out, res)
	}
	r.writesConnectionLog(log, ptr.Val(in.ClientVpnEndpointId))
}

// defaultVPNGroup returns the id of a VPC's default security group, if a request gives that group to an endpoint.
func (r *accessOf) defaultVPNGroup(endpoint string, vpcID *string, groups []string) []string {
	v := ownRow(r, store.VPCs, ptr.Val(vpcID))
	if v == nil || len(groups) > 0 || ptr.Val(ownRow(r, store.ClientVPNEndpoints, endpoint)).VPC == v.ID {
		return nil
	}
	found, _ := r.api.network.ResolveGroups(r.Call, v.ID, nil, nil) // the handler reports the error
	return found
}
