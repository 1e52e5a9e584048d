import{a as _}from"/console/part-47G2LIMM.js";import{b as m}from"/console/part-DV4ZO4X5.js";import{r as g}from"/console/part-HHFMN42N.js";var $=n=>[...m.instances.values()].filter(r=>r.state!=="terminated"&&r.groups.includes(n)),M=n=>n.groups.toSorted((r,e)=>$(r).length-$(e).length)[0]??"";function R(n,r){if(!m.loaded)return g.reach.maybeShared;let e=$(n).filter(t=>t.id!==r?.id).map(t=>t.name||t.id);return e.length===0?"":g.reach.shared(e,r!==void 0)}var y="Created by the launch form";var E={protocol:"tcp",from:22,to:22},f=n=>n.from===n.to?String(n.from):`${n.from}-${n.to}`,x=n=>f(n)+(n.protocol==="tcp"?"":`/${n.protocol}`);function K(n){let r=new Map;for(let e of n.replace(/\s*([-/])\s*/g,"$1").split(/[\s,;]+/).filter(t=>t!=="")){let[,t="0",u=t,w="tcp"]=/^(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/.exec(e.toLowerCase())??[],c={protocol:w,from:Number(t),to:Number(u)};if(c.from<1||c.to<c.from||c.to>65535)return new Error(_.badPort(e));r.set(x(c),c)}return[...r.values()]}var a=n=>/^[\w@%+=:,./-]+$/.test(n)?n:`'${n.replace(/'/g,"'\\''")}'`,s=n=>JSON.stringify(n),o=n=>s(n).replace(/([$%])\{/g,"$1$1{"),i=(n,r)=>r.filter(e=>e!==!1).join(n),d=n=>Object.entries({...n.name===""?{}:{Name:n.name},...n.tags}),v=n=>s([{ResourceType:"instance",Tags:d(n).map(([r,e])=>({Key:r,Value:e}))}]),I=n=>s([{DeviceName:n.root.device,Ebs:{VolumeSize:n.root.size}}]),l=(n,r,e)=>[...n.newGroup===null?[]:[r],...n.groups.map(e)],O=n=>JSON.stringify([{IpProtocol:n.protocol,FromPort:n.from,ToPort:n.to,Ipv6Ranges:[{CidrIpv6:"::/0"}]}]),N=({newGroup:n})=>n===null?"":i("",[`group=$(aws ec2 create-security-group \\
  --group-name ${n.name} \\
  --description ${a(y)} \\
  `,n.vpc!==""&&`--vpc-id ${n.vpc} \\
  `,`--query GroupId --output text)
`,...n.ports.map(r=>n.ipv6Only?`aws ec2 authorize-security-group-ingress \\
  --group-id "$group" \\
  --ip-permissions '${O(r)}'
`:`aws ec2 authorize-security-group-ingress \\
  --group-id "$group" --protocol ${r.protocol} \\
  --port ${f(r)} --cidr 0.0.0.0/0
`)]),P=n=>n?'ipv6_cidr_blocks = ["::/0"]':'cidr_blocks = ["0.0.0.0/0"]',h=(n,r,e,t,u)=>`${i(`
    `,[`${n} {`,`protocol = "${r}"`,`from_port = ${e}`,`to_port = ${t}`,P(u)])}
  }`,k=({newGroup:n})=>n===null?"":`${i(`
  `,['resource "aws_security_group" "this" {',`name = ${o(n.name)}`,n.vpc!==""&&`vpc_id = ${o(n.vpc)}`,...n.ports.map(r=>h("ingress",r.protocol,r.from,r.to,n.ipv6Only)),h("egress","-1",0,0,n.ipv6Only)])}
}
`,G=({newGroup:n})=>n===null?"":i("",[`group = ec2.create_security_group(
  GroupName=${s(n.name)},
  Description=${s(y)}`,n.vpc!==""&&`,
  VpcId=${s(n.vpc)}`,`)["GroupId"]
`,...n.ports.map(r=>n.ipv6Only?`ec2.authorize_security_group_ingress(
  GroupId=group,
  IpPermissions=${O(r)})
`:`ec2.authorize_security_group_ingress(
  GroupId=group, IpProtocol="${r.protocol}",
  FromPort=${r.from}, ToPort=${r.to}, CidrIp="0.0.0.0/0")
`)]),p=n=>n.newGroup!==null||n.groups.length>0;function b(n,r,e){let t=e([],n.only?0:1,n.subnet||"subnet-...");return n.only?[t]:[e(r,0,""),t]}var C=(n,r)=>b(r,[n.subnet!==""&&`SubnetId=${n.subnet}`,p(n)&&`Groups=${l(n,'"$group"',a).join(",")}`],(e,t,u)=>i(",",[`DeviceIndex=${t}`,u!==""&&`SubnetId=${u}`,...e])).join(` \\
    `),S=(n,r)=>b(r,[n.subnet!==""&&`"SubnetId": ${s(n.subnet)}`,p(n)&&`"Groups": [${l(n,"group",s).join(", ")}]`],(e,t,u)=>`{${i(", ",[`"DeviceIndex": ${t}`,u!==""&&`"SubnetId": ${s(u)}`,...e])}}`).join(`,
    `),T=n=>n.lan===null?"":`resource "aws_launch_template" "this" {
  ${b(n.lan,[n.subnet!==""&&`subnet_id = ${o(n.subnet)}`,p(n)&&`security_groups = [${l(n,"aws_security_group.this.id",o).join(", ")}]`],(r,e,t)=>`${i(`
    `,["network_interfaces {",`device_index = ${e}`,t!==""&&`subnet_id = ${o(t)}`,...r])}
  }`).join(`
  `)}
}
`;function j(n){let r=i(` \\
  `,["aws ec2 run-instances",`--image-id ${n.image}`,`--instance-type ${n.type}`,n.count>1&&`--count ${n.count}`,n.key!==""&&`--key-name ${a(n.key)}`,n.lan!==null&&`--network-interfaces ${C(n,n.lan)}`,n.lan===null&&n.subnet!==""&&`--subnet-id ${n.subnet}`,n.ipv6Count!==null&&`--ipv6-address-count ${n.ipv6Count}`,n.lan===null&&p(n)&&`--security-group-ids ${l(n,'"$group"',a).join(" ")}`,n.profile!==""&&`--iam-instance-profile ${a(s({Name:n.profile}))}`,n.root.size>0&&`--block-device-mappings ${a(I(n))}`,n.data!==""&&`--user-data ${a(n.data)}`,d(n).length>0&&`--tag-specifications ${a(v(n))}`,n.numbering!==null&&"--query 'Instances[].InstanceId' --output text"]);if(n.numbering===null)return r;let e=`${a(`[{"Key":"Name","Value":${s(n.numbering.prefix).slice(0,-1)}`)}$n'"}]'`;return`n=${n.numbering.first}
for id in $(${r})
do
  aws ec2 create-tags --resources "$id" \\
    --tags ${e}
  n=$((n + 1))
done`}function z(n){let r=n.numbering===null?o(n.name):`${o(n.numbering.prefix).slice(0,-1)}\${count.index + ${n.numbering.first}}"`;return`${i(`
  `,['resource "aws_instance" "this" {',n.count>1&&`count = ${n.count}`,`ami = ${o(n.image)}`,`instance_type = ${o(n.type)}`,n.key!==""&&`key_name = ${o(n.key)}`,n.lan!==null&&"launch_template { id = aws_launch_template.this.id }",n.lan===null&&n.subnet!==""&&`subnet_id = ${o(n.subnet)}`,n.ipv6Count!==null&&`ipv6_address_count = ${n.ipv6Count}`,n.lan===null&&p(n)&&`vpc_security_group_ids = [${l(n,"aws_security_group.this.id",o).join(", ")}]`,n.profile!==""&&`iam_instance_profile = ${o(n.profile)}`,n.root.size>0&&`root_block_device { volume_size = ${n.root.size} }`,n.data!==""&&`user_data = ${o(n.data)}`,d(n).length>0&&`tags = { ${d(n).map(([e,t])=>e==="Name"?`Name = ${r}`:`${o(e)} = ${o(t)}`).join(", ")} }`])}
}`}function L(n){let r=`ec2.run_instances(
  ${i(`,
  `,[`ImageId=${s(n.image)}`,`InstanceType=${s(n.type)}`,`MinCount=${n.count}, MaxCount=${n.count}`,n.key!==""&&`KeyName=${s(n.key)}`,n.lan!==null&&`NetworkInterfaces=[${S(n,n.lan)}]`,n.lan===null&&n.subnet!==""&&`SubnetId=${s(n.subnet)}`,n.ipv6Count!==null&&`Ipv6AddressCount=${n.ipv6Count}`,n.lan===null&&p(n)&&`SecurityGroupIds=[${l(n,"group",s).join(", ")}]`,n.profile!==""&&`IamInstanceProfile=${s({Name:n.profile})}`,n.root.size>0&&`BlockDeviceMappings=${I(n)}`,n.data!==""&&`UserData=${s(n.data)}`,d(n).length>0&&`TagSpecifications=${v(n)}`])})`;return n.numbering===null?r:`launched = ${r}["Instances"]
for n, i in enumerate(launched, ${n.numbering.first}):
  ec2.create_tags(Resources=[i["InstanceId"]],
    Tags=[{"Key": "Name", "Value": ${s(n.numbering.prefix)} + str(n)}])`}var B={"AWS CLI":n=>N(n)+j(n),Terraform:n=>k(n)+T(n)+z(n),boto3:n=>G(n)+L(n)};export{$ as a,M as b,R as c,y as d,E as e,x as f,K as g,a as h,d as i,B as j};
