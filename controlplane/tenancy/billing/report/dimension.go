package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Key returns the value by which an item is grouped or filtered.
type Key func(*Item) string

// Tag returns the key for a cost allocation tag. Its value is empty for usage without the tag.
func Tag(key string) Key { return func(i *Item) string { return i.Tags[key] } }

// Dimension returns the key for one of Cost Explorer's dimensions, such as SERVICE.
func Dimension(name string) (Key, error) {
	if key := dimensions[name]; key != nil {
		return key, nil
	}
	return nil, fmt.Errorf("the ledger does not record the dimension %q; use one of %s",
		apierr.Clip(name), strings.Join(slices.Sorted(maps.Keys(dimensions)), ", "))
}

var dimensions = map[string]Key{
	"LINKED_ACCOUNT":      func(i *Item) string { return i.Account.ID },
	"LINKED_ACCOUNT_NAME": func(i *Item) string { return i.Account.Name },
	"REGION":              func(i *Item) string { return cmp.Or(i.Region, "global") },
	"AZ":                  func(i *Item) string { return cmp.Or(i.Zone, "NoAZ") },
	"SERVICE":             func(i *Item) string { return namesOf(i).service },
	"SERVICE_CODE":        func(i *Item) string { return serviceCodes[namesOf(i).service] },
	"OPERATION":           func(i *Item) string { return namesOf(i).operation },
	"USAGE_TYPE":          usageType,
	"USAGE_TYPE_GROUP":    usageTypeGroup,
	"RECORD_TYPE":         recordType,
	"PURCHASE_TYPE":       func(i *Item) string { return purchaseTypes[i.Purchase] },
	"INSTANCE_TYPE":       func(i *Item) string { return cmp.Or(instanceType(i), "NoInstanceType") },
	"INSTANCE_TYPE_FAMILY": func(i *Item) string {
		family, _, _ := strings.Cut(instanceType(i), ".")
		return cmp.Or(family, "NoInstanceTypeFamily")
	},
	"RESERVATION_ID":  reservationID,
	"SUBSCRIPTION_ID": reservationID,
	"SAVINGS_PLAN_ARN": func(i *Item) string {
		if i.Purchase != model.PurchaseSavingsPlan {
			return ""
		}
		return arn.Of("savingsplans", "", i.Account.ID, "savingsplan/"+i.Commitment)
	},
}

// The services, as Cost Explorer names them.
const (
	compute       = "Amazon Elastic Compute Cloud - Compute"
	ec2Other      = "EC2 - Other"
	vpc           = "Amazon Virtual Private Cloud"
	loadBalancing = "Amazon Elastic Load Balancing"
	s3            = "Amazon Simple Storage Service"
	efs           = "Amazon Elastic File System"
	savingsPlans  = "Savings Plans for AWS Compute usage"
)

var serviceCodes = map[string]string{
	compute: "AmazonEC2", ec2Other: "AmazonEC2", vpc: "AmazonVPC", loadBalancing: "AWSELB", s3: "AmazonS3",
	savingsPlans: "ComputeSavingsPlans", efs: "AmazonEFS",
}

// names are AWS's names for a kind of usage. A usage type that ends in a colon is followed by the line's type.
type names struct{ service, operation, usageType, group string }

var kindNames = map[model.UsageKind]names{
	model.UsageInstance: {compute, "RunInstances", "BoxUsage:", "EC2: Running Hours"},
	model.UsageCapacity: {compute, "RunInstances", "UnusedBox:", ""},
	model.UsageDevice:   {compute, "RunInstances", "DeviceUsage:", ""}, // AWS does not charge devices separately
	model.UsageFee:      {compute, "RunInstances", "HeavyUsage:", ""},
	model.UsageUpfront:  {compute, "RunInstances", "HeavyUsage:", ""},
	model.UsageVolume:   {ec2Other, "CreateVolume", "EBS:VolumeUsage", ""},
	model.UsageSnapshot: {ec2Other, "CreateSnapshot", "EBS:SnapshotUsage", "EC2: EBS - Snapshots"},
	model.UsageNAT:      {ec2Other, "NatGateway", "NatGateway-Hours", "EC2: NAT Gateway - Running Hours"},
	model.UsageBucket:   {s3, "StandardStorage", "TimedStorage-ByteHrs", "S3: Storage - Standard"},
	model.UsageFiles:    {efs, "Storage", "TimedStorage-ByteHrs", ""},
	model.UsageAddress:  {vpc, "AllocateAddressVPC", "PublicIPv4:InUseAddress", ""},
	model.UsageEndpoint: {vpc, "VpcEndpoint", "VpcEndpoint-Hours", ""},
	model.UsageBalancer: {loadBalancing, "LoadBalancing", "LoadBalancerUsage", "EC2: ELB - Running Hours"},
}

var transferNames = map[string]names{
	"internet-out": {compute, "RunInstances", "DataTransfer-Out-Bytes", "EC2: Data Transfer - Internet (Out)"},
	"internet-in":  {compute, "RunInstances", "DataTransfer-In-Bytes", "EC2: Data Transfer - Internet (In)"},
	"zone":         {ec2Other, "InterZone-Out", "DataTransfer-Regional-Bytes", "EC2: Data Transfer - Inter AZ"},
	"nat":          {ec2Other, "NatGateway", "NatGateway-Bytes", "EC2: NAT Gateway - Data Processed"},
}

var purchaseTypes = map[string]string{
	model.PurchaseOnDemand: "On Demand Instances", model.PurchaseSpot: "Spot Instances",
	model.PurchaseReserved: "Standard Reserved Instances", model.PurchaseSavingsPlan: "Savings Plans",
}

func isFee(i *Item) bool { return i.Kind == model.UsageFee || i.Kind == model.UsageUpfront }

func namesOf(i *Item) names {
	if isFee(i) && i.Purchase == model.PurchaseSavingsPlan {
		return names{savingsPlans, "NoOperation", "ComputeSP", ""}
	}
	if i.Kind == model.UsageTransfer {
		return transferNames[i.Type]
	}
	return kindNames[i.Kind]
}

// usageType omits AWS's region prefix, because operators name their own regions.
func usageType(i *Item) string {
	switch name := namesOf(i).usageType; {
	case i.Kind == model.UsageInstance && i.Purchase == model.PurchaseSpot:
		return "SpotUsage:" + i.Type
	case i.Kind == model.UsageAddress && i.Type == model.AddressIdle:
		return "PublicIPv4:IdleAddress"
	case i.Kind == model.UsageVolume && i.Type == "io1":
		return name + ".piops"
	case i.Kind == model.UsageVolume && i.Type != "standard":
		return name + "." + i.Type
	case strings.HasSuffix(name, ":"):
		return name + i.Type
	default:
		return name
	}
}

func usageTypeGroup(i *Item) string {
	switch {
	case i.Kind != model.UsageVolume:
		return namesOf(i).group
	case i.Type == "standard":
		return "EC2: EBS - Magnetic"
	case i.Type == "sc1", i.Type == "st1":
		return "EC2: EBS - HDD(" + i.Type + ")"
	}
	return "EC2: EBS - SSD(" + i.Type + ")"
}

func recordType(i *Item) string {
	reserved, plan := "DiscountedUsage", "SavingsPlanCoveredUsage"
	switch i.Kind {
	case model.UsageFee:
		reserved, plan = "Recurring", "SavingsPlanRecurringFee"
	case model.UsageUpfront:
		reserved, plan = "Upfront", "SavingsPlanUpfrontFee"
	}
	switch i.Purchase {
	case model.PurchaseReserved:
		return reserved
	case model.PurchaseSavingsPlan:
		return plan
	}
	return "Usage"
}

func instanceType(i *Item) string {
	if i.Kind == model.UsageInstance || i.Kind == model.UsageCapacity || isFee(i) {
		return i.Type
	}
	return ""
}

func reservationID(i *Item) string {
	if i.Purchase == model.PurchaseReserved {
		return i.Commitment
	}
	return ""
}
