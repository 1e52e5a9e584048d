import{ca as e}from"/console/part-GWTFGIL7.js";var t=(r,n={})=>e(r,"cloudtrail","CloudTrail_20131101.LookupEvents",{MaxResults:50,...n});export{t as a};
