import DefaultTheme from "vitepress/theme";
import "kubeloupe/define";
import "kubeloupe/style.css";

export default DefaultTheme;
