import{a as I}from"/console/part-FQCIEVKJ.js";import{b as y}from"/console/part-A6SFI33Q.js";import{E as g,r as $}from"/console/part-AOUM77DI.js";var f=r=>[...y.instances.values()].filter(n=>n.state!=="terminated"&&n.groups.includes(r)),q=r=>r.groups.toSorted((n,e)=>f(n).length-f(e).length)[0]??"";function E(r,n){if(!y.loaded)return $.reach.maybeShared;let e=f(r).filter(t=>t.id!==n?.id).map(t=>t.name||t.id);return e.length===0?"":$.reach.shared(e,n!==void 0)}var m="Created by the launch form",G=(r,n)=>g(r,"DeleteSecurityGroup",{GroupId:n}).then(()=>!0,()=>!1);async function F(r,n){let e=(await g(r,"CreateSecurityGroup",{GroupName:n.name,GroupDescription:m,VpcId:n.vpc||void 0})).text("groupId");try{n.ssh&&await g(r,"AuthorizeSecurityGroupIngress",{GroupId:e,IpProtocol:"tcp",FromPort:22,ToPort:22,CidrIp:"0.0.0.0/0"})}catch(t){throw await G(r,e),t}return e}var J={protocol:"tcp",from:22,to:22},b=r=>r.from===r.to?String(r.from):`${r.from}-${r.to}`,P=r=>b(r)+(r.protocol==="tcp"?"":`/${r.protocol}`);function B(r){let n=new Map;for(let e of r.replace(/\s*([-/])\s*/g,"$1").split(/[\s,;]+/).filter(t=>t!=="")){let[,t="0",u=t,x="tcp"]=/^(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/.exec(e.toLowerCase())??[],c={protocol:x,from:Number(t),to:Number(u)};if(c.from<1||c.to<c.from||c.to>65535)return new Error(I.badPort(e));n.set(P(c),c)}return[...n.values()]}var a=r=>/^[\w@%+=:,./-]+$/.test(r)?r:`'${r.replace(/'/g,"'\\''")}'`,s=r=>JSON.stringify(r),o=r=>s(r).replace(/([$%])\{/g,"$1$1{"),i=(r,n)=>n.filter(e=>e!==!1).join(r),d=r=>Object.entries({...r.name===""?{}:{Name:r.name},...r.tags}),v=r=>s([{ResourceType:"instance",Tags:d(r).map(([n,e])=>({Key:n,Value:e}))}]),w=r=>s([{DeviceName:r.root.device,Ebs:{VolumeSize:r.root.size}}]),p=(r,n,e)=>[...r.newGroup===null?[]:[n],...r.groups.map(e)],O=r=>JSON.stringify([{IpProtocol:r.protocol,FromPort:r.from,ToPort:r.to,Ipv6Ranges:[{CidrIpv6:"::/0"}]}]),N=({newGroup:r})=>r===null?"":i("",[`group=$(aws ec2 create-security-group \\
  --group-name ${r.name} \\
  --description ${a(m)} \\
  `,r.vpc!==""&&`--vpc-id ${r.vpc} \\
  `,`--query GroupId --output text)
`,...r.ports.map(n=>r.ipv6Only?`aws ec2 authorize-security-group-ingress \\
  --group-id "$group" \\
  --ip-permissions '${O(n)}'
`:`aws ec2 authorize-security-group-ingress \\
  --group-id "$group" --protocol ${n.protocol} \\
  --port ${b(n)} --cidr 0.0.0.0/0
`)]),k=r=>r?'ipv6_cidr_blocks = ["::/0"]':'cidr_blocks = ["0.0.0.0/0"]',_=(r,n,e,t,u)=>`${i(`
    `,[`${r} {`,`protocol = "${n}"`,`from_port = ${e}`,`to_port = ${t}`,k(u)])}
  }`,S=({newGroup:r})=>r===null?"":`${i(`
  `,['resource "aws_security_group" "this" {',`name = ${o(r.name)}`,r.vpc!==""&&`vpc_id = ${o(r.vpc)}`,...r.ports.map(n=>_("ingress",n.protocol,n.from,n.to,r.ipv6Only)),_("egress","-1",0,0,r.ipv6Only)])}
}
`,C=({newGroup:r})=>r===null?"":i("",[`group = ec2.create_security_group(
  GroupName=${s(r.name)},
  Description=${s(m)}`,r.vpc!==""&&`,
  VpcId=${s(r.vpc)}`,`)["GroupId"]
`,...r.ports.map(n=>r.ipv6Only?`ec2.authorize_security_group_ingress(
  GroupId=group,
  IpPermissions=${O(n)})
`:`ec2.authorize_security_group_ingress(
  GroupId=group, IpProtocol="${n.protocol}",
  FromPort=${n.from}, ToPort=${n.to}, CidrIp="0.0.0.0/0")
`)]),l=r=>r.newGroup!==null||r.groups.length>0;function h(r,n,e){let t=e([],r.only?0:1,r.subnet||"subnet-...");return r.only?[t]:[e(n,0,""),t]}var T=(r,n)=>h(n,[r.subnet!==""&&`SubnetId=${r.subnet}`,l(r)&&`Groups=${p(r,'"$group"',a).join(",")}`],(e,t,u)=>i(",",[`DeviceIndex=${t}`,u!==""&&`SubnetId=${u}`,...e])).join(` \\
    `),z=(r,n)=>h(n,[r.subnet!==""&&`"SubnetId": ${s(r.subnet)}`,l(r)&&`"Groups": [${p(r,"group",s).join(", ")}]`],(e,t,u)=>`{${i(", ",[`"DeviceIndex": ${t}`,u!==""&&`"SubnetId": ${s(u)}`,...e])}}`).join(`,
    `),j=r=>r.lan===null?"":`resource "aws_launch_template" "this" {
  ${h(r.lan,[r.subnet!==""&&`subnet_id = ${o(r.subnet)}`,l(r)&&`security_groups = [${p(r,"aws_security_group.this.id",o).join(", ")}]`],(n,e,t)=>`${i(`
    `,["network_interfaces {",`device_index = ${e}`,t!==""&&`subnet_id = ${o(t)}`,...n])}
  }`).join(`
  `)}
}
`;function D(r){let n=i(` \\
  `,["aws ec2 run-instances",`--image-id ${r.image}`,`--instance-type ${r.type}`,r.count>1&&`--count ${r.count}`,r.key!==""&&`--key-name ${a(r.key)}`,r.lan!==null&&`--network-interfaces ${T(r,r.lan)}`,r.lan===null&&r.subnet!==""&&`--subnet-id ${r.subnet}`,r.ipv6Count!==null&&`--ipv6-address-count ${r.ipv6Count}`,r.lan===null&&l(r)&&`--security-group-ids ${p(r,'"$group"',a).join(" ")}`,r.profile!==""&&`--iam-instance-profile ${a(s({Name:r.profile}))}`,r.root.size>0&&`--block-device-mappings ${a(w(r))}`,r.data!==""&&`--user-data ${a(r.data)}`,d(r).length>0&&`--tag-specifications ${a(v(r))}`,r.numbering!==null&&"--query 'Instances[].InstanceId' --output text"]);if(r.numbering===null)return n;let e=`${a(`[{"Key":"Name","Value":${s(r.numbering.prefix).slice(0,-1)}`)}$n'"}]'`;return`n=${r.numbering.first}
for id in $(${n})
do
  aws ec2 create-tags --resources "$id" \\
    --tags ${e}
  n=$((n + 1))
done`}function L(r){let n=r.numbering===null?o(r.name):`${o(r.numbering.prefix).slice(0,-1)}\${count.index + ${r.numbering.first}}"`;return`${i(`
  `,['resource "aws_instance" "this" {',r.count>1&&`count = ${r.count}`,`ami = ${o(r.image)}`,`instance_type = ${o(r.type)}`,r.key!==""&&`key_name = ${o(r.key)}`,r.lan!==null&&"launch_template { id = aws_launch_template.this.id }",r.lan===null&&r.subnet!==""&&`subnet_id = ${o(r.subnet)}`,r.ipv6Count!==null&&`ipv6_address_count = ${r.ipv6Count}`,r.lan===null&&l(r)&&`vpc_security_group_ids = [${p(r,"aws_security_group.this.id",o).join(", ")}]`,r.profile!==""&&`iam_instance_profile = ${o(r.profile)}`,r.root.size>0&&`root_block_device { volume_size = ${r.root.size} }`,r.data!==""&&`user_data = ${o(r.data)}`,d(r).length>0&&`tags = { ${d(r).map(([e,t])=>e==="Name"?`Name = ${n}`:`${o(e)} = ${o(t)}`).join(", ")} }`])}
}`}function A(r){let n=`ec2.run_instances(
  ${i(`,
  `,[`ImageId=${s(r.image)}`,`InstanceType=${s(r.type)}`,`MinCount=${r.count}, MaxCount=${r.count}`,r.key!==""&&`KeyName=${s(r.key)}`,r.lan!==null&&`NetworkInterfaces=[${z(r,r.lan)}]`,r.lan===null&&r.subnet!==""&&`SubnetId=${s(r.subnet)}`,r.ipv6Count!==null&&`Ipv6AddressCount=${r.ipv6Count}`,r.lan===null&&l(r)&&`SecurityGroupIds=[${p(r,"group",s).join(", ")}]`,r.profile!==""&&`IamInstanceProfile=${s({Name:r.profile})}`,r.root.size>0&&`BlockDeviceMappings=${w(r)}`,r.data!==""&&`UserData=${s(r.data)}`,d(r).length>0&&`TagSpecifications=${v(r)}`])})`;return r.numbering===null?n:`launched = ${n}["Instances"]
for n, i in enumerate(launched, ${r.numbering.first}):
  ec2.create_tags(Resources=[i["InstanceId"]],
    Tags=[{"Key": "Name", "Value": ${s(r.numbering.prefix)} + str(n)}])`}var X={"AWS CLI":r=>N(r)+D(r),Terraform:r=>S(r)+j(r)+L(r),boto3:r=>C(r)+A(r)};export{f as a,q as b,E as c,m as d,G as e,F as f,J as g,P as h,B as i,a as j,d as k,X as l};
