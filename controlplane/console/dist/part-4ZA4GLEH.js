import{a}from"/console/part-UGUTOHJS.js";import"/console/part-NHP76MAU.js";import"/console/part-OPJNATLX.js";import"/console/part-TNBYKMA4.js";export{a as Ceph};
