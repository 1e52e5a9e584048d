package conformance

import "maps"

// templateName is the name of the first account's launch template.
const templateName = "web-server"

// foreignTemplate is the part of Foreign on launch templates.
var foreignTemplate = map[string][]string{
	// Only a launch looks up the resources that a template names, so this request fails for its malformed name instead.
	"CreateLaunchTemplate":           {"InvalidLaunchTemplateName.MalformedException LaunchTemplateName=a+b&LaunchTemplateData.ImageId={ami}"},
	"CreateLaunchTemplateVersion":    {"InvalidLaunchTemplateId.NotFound LaunchTemplateId={lt}&LaunchTemplateData.InstanceType=t3.nano"},
	"ModifyLaunchTemplate":           {"InvalidLaunchTemplateId.NotFound LaunchTemplateId={lt}&SetDefaultVersion=1"},
	"DeleteLaunchTemplate":           {"InvalidLaunchTemplateId.NotFound LaunchTemplateId={lt}", "InvalidLaunchTemplateName.NotFoundException LaunchTemplateName=" + templateName},
	"DeleteLaunchTemplateVersions":   {"InvalidLaunchTemplateId.NotFound LaunchTemplateId={lt}&LaunchTemplateVersion.1=1"},
	"DescribeLaunchTemplates":        {"InvalidLaunchTemplateId.NotFound LaunchTemplateId.1={lt}", "InvalidLaunchTemplateName.NotFoundException LaunchTemplateName.1=" + templateName, "OK Filter.1.Name=launch-template-name&Filter.1.Value.1=" + templateName},
	"DescribeLaunchTemplateVersions": {"InvalidLaunchTemplateId.NotFound LaunchTemplateId={lt}", "OK LaunchTemplateVersion.1=$Default"},
	"GetLaunchTemplateData":          {"InvalidInstanceID.NotFound InstanceId={i}"},
}

func init() { maps.Copy(Foreign, foreignTemplate) }
