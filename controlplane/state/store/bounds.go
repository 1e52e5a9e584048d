package store

import (
	"reflect"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
)

// A bound says why some tables cannot grow without limit. Every table has exactly one, which a test checks.
type bound struct {
	// counted adds the rows to their accounts' sizes, which the quota state-mib limits.
	counted bool
	by      string
	tables  string // names, separated by white space
}

var bounds = []bound{
	{true, "the quota, because only admitted actions add rows", `
		access_keys alarms budgets buckets capacity_reservations certificate_requests certificates cidr_reservations client_tokens
		client_vpn_endpoints commitments connect_endpoints connect_keys course_steps customer_gateways dashboards dedicated_hosts
		delegation_sets dhcp_options dns_health_checks egress_only_gateways elastic_ips event_rules experiment_templates experiments
		fast_launches fleets flow_logs hosted_zones identities image_tasks images insights_analyses insights_paths instance_profiles
		instances interfaces internet_gateways jobs key_pairs kms_aliases kms_grants kms_keys launch_configurations
		launch_template_versions launch_templates lifecycle_policies listener_rules listeners load_balancers log_groups logins
		managed_policies mfa_devices mirror_filters mirror_rules mirror_sessions mirror_targets nat_gateways network_acls
		oidc_providers parameter_versions parameters peerings placement_groups prefix_lists public_access_exclusions
		public_access_options query_definitions quotas record_sets reservations retention_rules root_tasks route_tables scaling_groups
		secret_versions secrets security_groups security_rules snapshots spot_fleets spot_requests ssm_associations
		ssm_document_versions ssm_documents subnets subscriptions target_groups targets topics trails trust_stores volumes
		vpc_endpoint_services vpc_endpoints vpcs vpn_gateways zone_changes`},
	{true, "a few rows for each counted resource", `
		acme_accounts balancer_nodes boots client_vpn_nodes endpoint_nodes faults managed_nodes scaling_instances`},
	{true, "a number and an age for each account or resource, after which the oldest rows are deleted", `
		commands console_sessions invocations quota_requests scaling_activities ssm_sessions`},
	{true, "a size for each account, at which the oldest rows are deleted", `alarm_history step_outputs`},
	{true, "a size for each account, at which new rows are dropped", `deliveries events log_streams`},

	{false, "one row of limited size for each counted resource", `
		association_results bucket_sizes dns_challenges dns_health group_hosts inheritances inventories patch_states strays usage_marks`},
	{false, "one row for each account and day, month or region", `default_networks open_usage usage_days`},
	{false, "the operator, who creates the rows", `
		accounts authorities backup_plans backups class_members classes cloud_domains cpu_settings devices image_aliases ipv6_ranges
		join_tokens lans offerings price_lists rebalance_settings run_limits seal_keys session_keys tunnel_encryption usage_settings`},
	{false, "the number of servers, hosts and zones", `
		host_devices host_usage hosts memberships rebalance_moves removed_hosts servers spot_prices`},
}

// owners find the account of the counted rows that have no field Account. They look only at the row, because its parent
// may have been deleted first.
var owners = map[string]func(row any) string{
	"client_tokens":         func(row any) string { return upTo(row.(*model.ClientToken).ID, "/") },
	"connect_keys":          func(row any) string { return accountIn(row.(*model.ConnectKey).By) },
	"parameter_versions":    func(row any) string { return upTo(row.(*model.ParameterVersion).ID, Key("", "")) },
	"peerings":              func(row any) string { return row.(*model.Peering).Requester.Account },
	"secret_versions":       func(row any) string { return accountIn(row.(*model.SecretVersion).Secret) },
	"ssm_document_versions": func(row any) string { return upTo(row.(*model.SSMDocumentVersion).ID, Key("", "")) },
}

func upTo(text, separator string) string {
	before, _, _ := strings.Cut(text, separator)
	return before
}

func accountIn(text string) string {
	a, _ := arn.Parse(text)
	return a.Account
}

// boundsOf returns the bounds that name a table.
func boundsOf(table string) (out []bound) {
	for _, b := range bounds {
		for name := range strings.FieldsSeq(b.tables) {
			if name == table {
				out = append(out, b)
			}
		}
	}
	return out
}

// findOwner returns the function that finds a row's account, or nil if the table is not counted.
func (t *table) findOwner() func(row any) string {
	if b := boundsOf(t.name); len(b) == 0 || !b[0].counted {
		return nil
	}
	if owner := owners[t.name]; owner != nil {
		return owner
	}
	f, ok := reflect.TypeOf(t.new()).Elem().FieldByName("Account")
	if !ok {
		return nil
	}
	return func(row any) string { return reflect.ValueOf(row).Elem().FieldByIndex(f.Index).String() }
}
