package cfn

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// launchData returns the parameters of an instance's launch template. They apply again when an update removes a property.
func launchData(r *provider.Resource) Map {
	if !r.Props.Has("LaunchTemplate") {
		return Map{}
	}
	request := r.Props.Map("LaunchTemplate").Clone()
	request.Move("Version", "Versions")
	return r.Try("ec2:DescribeLaunchTemplateVersions", request).Map("LaunchTemplateVersions.0.LaunchTemplateData")
}

func instanceAttribute(property string) provider.Setting {
	return provider.SetBy(func(r *provider.Resource) { modifyInstance(r, property) }, property).
		ReadBy(func(r *provider.Resource) Map { return Map{property: readAttribute(r, "Instance", property)} })
}

func modifyInstance(r *provider.Resource, property string) {
	if r.Changed(property) {
		wanted := Map{
			"InstanceType": r.Notes["type"], "UserData": "", "EbsOptimized": false,
			"DisableApiTermination": false, "InstanceInitiatedShutdownBehavior": "stop",
		}.With(launchData(r)).With(r.Props)
		r.Call("ec2:ModifyInstanceAttribute", Map{"InstanceId": r.ID, property: Map{"Value": wanted[property]}})
	}
}

var needStop = []string{"InstanceType", "UserData", "EbsOptimized", "PrivateDnsNameOptions", "Tenancy", "HostId", "Affinity"}

// modifyStopped makes the changes that need a stopped instance. The note "restart" lasts until the instance runs again, so
// a rollback starts an instance that the update has stopped, but not one that its user has stopped.
func modifyStopped(r *provider.Resource) {
	// A restart changes the public address, so avoid it for a default that is only written out, and for a misspelled type.
	defaults := Map{"Tenancy": "default", "EbsOptimized": false}
	same := value.Equal(defaults.With(r.Old.Pick(needStop...)), defaults.With(r.Props.Pick(needStop...)))
	if same && r.Notes["restart"] == "" && !r.Props.Has("LaunchTemplate") && !r.Changed("InstanceType", "UserData") {
		return
	}
	r.Step("stop", func() {
		if r.Changed("InstanceType") && r.Props.Has("InstanceType") {
			r.Try("ec2:DescribeInstanceTypes", Map{"InstanceTypes": r.Props["InstanceType"]}, "UnauthorizedOperation")
		}
		if state := r.Find().Text("State.Name"); state == "running" || state == "pending" {
			r.Notes["restart"] = "true"
			r.Call("ec2:StopInstances", Map{"InstanceIds": r.ID})
			r.Event("Stopping the instance to modify it")
		}
	})

	r.Step("modify", func() {
		if state := r.Find().Text("State.Name"); state == "stopping" {
			r.Wait("the instance is stopping")
		}
		for _, property := range []string{"InstanceType", "UserData", "EbsOptimized"} {
			modifyInstance(r, property)
		}
		if r.Changed("PrivateDnsNameOptions") {
			request := changedOptions(r, "PrivateDnsNameOptions")
			request.Move("HostnameType", "PrivateDnsHostnameType")
			r.Call("ec2:ModifyPrivateDnsNameOptions", request)
		}
		if r.Changed("Tenancy", "HostId", "Affinity") && !isShared(r.Props) {
			request := Map{"InstanceId": r.ID}
			if r.Props.Text("Tenancy") == "host" {
				request["Affinity"] = "default"
			}
			r.Call("ec2:ModifyInstancePlacement", request.With(r.Props.Pick("Tenancy", "HostId", "Affinity")))
		}
	})

	if r.Notes["restart"] != "" {
		r.Step("start", func() { r.Call("ec2:StartInstances", Map{"InstanceIds": r.ID}) })
		awaitRunning(r, r.Find())
		delete(r.Notes, "restart")
	}
}

// changedOptions returns the request that applies a property with several options. Their defaults depend on the image, the
// subnet and the account, so a removed option returns to its earlier value if that is known.
func changedOptions(r *provider.Resource, property string) Map {
	defaults := Map{
		"HttpEndpoint": "enabled", "HttpProtocolIpv6": "disabled", "HttpPutResponseHopLimit": 1, "HttpTokens": "optional",
		"InstanceMetadataTags": "disabled",
		"HostnameType":         "ip-name", "EnableResourceNameDnsARecord": false, "EnableResourceNameDnsAAAARecord": false,
	}.With(launchData(r).Map(property))
	actual, old, next := r.Find().Map(property), r.Old.Map(property), r.Props.Map(property)

	request := actual.With(next)
	delete(request, "State")
	for _, name := range value.Changed(old, next) {
		if !old.Has(name) {
			r.Notes[name] = actual.Text(name)
		} else if !next.Has(name) {
			request[name] = cmp.Or(r.Notes[name], defaults.Text(name))
		}
	}
	return request.With(Map{"InstanceId": r.ID})
}

func setMetadataOptions(r *provider.Resource) {
	r.Call("ec2:ModifyInstanceMetadataOptions", changedOptions(r, "MetadataOptions"))
}

// setSourceDestCheck changes the primary interface, because EC2 refuses the attribute for an instance with several.
func setSourceDestCheck(r *provider.Resource) {
	request := r.Find().Map("NetworkInterfaces.0").Pick("NetworkInterfaceId")
	request.Set("SourceDestCheck.Value", cmp.Or(r.Props.Text("SourceDestCheck"), "true"))
	r.Call("ec2:ModifyNetworkInterfaceAttribute", request)
}

func setInstanceGroups(r *provider.Resource) {
	groups := groupsIn(r.Props)
	if len(groups) == 0 {
		groups = groupsIn(launchData(r))
	}
	setGroups(r, r.Find().Map("NetworkInterfaces.0"), groups)
}

func setProfile(r *provider.Resource) {
	found := r.Call("ec2:DescribeIamInstanceProfileAssociations", filters("instance-id", r.ID))
	for _, association := range found.Maps("IamInstanceProfileAssociations") {
		r.Call("ec2:DisassociateIamInstanceProfile", association.Pick("AssociationId"))
	}

	profile := launchData(r).Map("IamInstanceProfile")
	if name := r.Props.Text("IamInstanceProfile"); name != "" {
		profile = Map{"Name": name}
	}
	if len(profile) > 0 {
		r.Call("ec2:AssociateIamInstanceProfile", Map{"InstanceId": r.ID, "IamInstanceProfile": profile})
	}
}

func setMonitoring(r *provider.Resource) {
	action := "ec2:UnmonitorInstances"
	if r.Props.Bool("Monitoring") || (!r.Props.Has("Monitoring") && launchData(r).Bool("Monitoring.Enabled")) {
		action = "ec2:MonitorInstances"
	}
	r.Call(action, Map{"InstanceIds": r.ID})
}

// setDeleteOnTermination returns a removed value to what it was before, or else to what a launch would choose.
func setDeleteOnTermination(r *provider.Resource) {
	const flag = "Ebs.DeleteOnTermination"
	found := r.Find()
	deletesData := store.CloudSetting(r.As, model.OptionDataVolumes) == model.DataVolumesDelete
	for _, next := range r.Props.Maps("BlockDeviceMappings") {
		device := next.Text("DeviceName")
		old := item(r.Old.Maps("BlockDeviceMappings"), "DeviceName", device)
		if old.Text(flag) == next.Text(flag) {
			continue
		}

		actual := item(found.Maps("BlockDeviceMappings"), "DeviceName", device)
		if actual == nil { // the root device has several names
			actual = found.Map("BlockDeviceMappings.0")
		}
		if !old.Has(flag) {
			r.Notes[device] = actual.Text(flag)
		}

		mapping, isRoot := Map{"DeviceName": device}, actual.Text("DeviceName") == found.Text("RootDeviceName")
		mapping.Set(flag, cmp.Or(next.Text(flag), r.Notes[device], value.Text(isRoot || deletesData)))
		r.Call("ec2:ModifyInstanceAttribute", Map{"InstanceId": r.ID, "BlockDeviceMappings": mapping})
	}
}

// readCredits returns nothing for an instance whose type is not burstable.
func readCredits(r *provider.Resource) Map {
	found := r.Try("ec2:DescribeInstanceCreditSpecifications", Map{"InstanceIds": r.ID}, "InvalidParameterValue")
	return found.Map("InstanceCreditSpecifications.0")
}

func setCredits(r *provider.Resource) {
	credits := r.Props.Text("CreditSpecification.CPUCredits")
	if credits == "" && len(readCredits(r)) == 0 {
		return
	}
	family, _, _ := strings.Cut(r.Find().Text("InstanceType"), ".")
	usual := store.Accounts.Get(r.As, r.As.Account).DefaultCredits(r.As.Region, family)

	launched := launchData(r).Text("CreditSpecification.CpuCredits")
	wanted := Map{"InstanceId": r.ID, "CpuCredits": cmp.Or(credits, launched, usual)}
	response := r.Call("ec2:ModifyInstanceCreditSpecification", Map{"InstanceCreditSpecifications": wanted})
	checkBatch(r, Map{"Unsuccessful": response["UnsuccessfulInstanceCreditSpecifications"]})
}
