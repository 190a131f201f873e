import "kubeloupe/define";
import "kubeloupe/style.css";
